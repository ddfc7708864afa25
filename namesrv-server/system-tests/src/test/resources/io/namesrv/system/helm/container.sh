#!/bin/sh -e
# Runs a command as a container runtime would. Must start in new network and mount namespaces, in an empty directory.
#     container.sh NUMBER IMAGE JDK HOSTS [SOURCE:TARGET:MODE...] -- [VARIABLE=VALUE...] COMMAND [ARGUMENT...]
# The container has the address 10.88.0.NUMBER, the user 3000, and a read-only root. Process 1 is in the node's network.
number=$1 image=$2 jdk=$3 hosts=$4
shift 4

ip link set lo up
ip link add eth0 type veth peer name "pod$number" netns 1
ip address add "10.88.0.$number" peer 10.88.0.1 dev eth0
ip link set eth0 up
ip route add default via 10.88.0.1
nsenter --target 1 --net sh -ec "ip link set pod$number up; ip route add 10.88.0.$number dev pod$number src 10.88.0.1"

mkdir root
mount -t tmpfs -o mode=755 none root
bind() {
    if [ -d "$1" ]; then mkdir -p "root$2"; else mkdir -p "$(dirname "root$2")" && touch "root$2"; fi
    mount --rbind -o "$3" "$1" "root$2"
}
for path in /bin /sbin /lib /lib64 /usr /etc/alternatives /etc/java* /etc/ld.so.cache "$jdk"; do
    [ ! -e "$path" ] || bind "$path" "$path" ro
done
for path in /dev /proc /sys; do
    mkdir "root$path"
    mount --rbind "$path" "root$path"
done
bind "$image" /home/rocketmq/rocketmq-current ro
bind "$hosts" /etc/hosts ro
echo 'hosts: files' >root/etc/nsswitch.conf
echo rocketmq:x:3000:3000::/home/rocketmq:/bin/sh >root/etc/passwd
while [ "$1" != -- ]; do
    target=${1#*:}
    bind "${1%%:*}" "${target%:*}" "${1##*:}"
    shift
done
shift

cd root
mkdir .node
pivot_root . .node
umount -l /.node
mount -o remount,bind,ro /
cd /home/rocketmq/rocketmq-current/bin
exec unshare --user --map-user=3000 --map-group=3000 env -i PATH=/usr/bin:/bin JAVA_HOME="$jdk" "$@"
