# Creates the root directories once, and keeps them for later runs. Delete one to create it again.
# shellcheck shell=bash disable=SC2154 # run sets the variables

# Creates $work/base: a minimal Debian without Java.
make_base() {
    [ ! -d "$work/base" ] || return 0
    rm -rf "$work/base.new"
    unshare -m debootstrap --variant=minbase bookworm "$work/base.new" ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"}
    rm -rf "$work"/base.new/{var/cache/apt/archives/*.deb,var/cache/apt/*.bin,var/lib/apt/lists/*,usr/share/{doc,info,locale}/*}
    mv "$work/base.new" "$work/base"
}

# Creates $work/guest: Debian with a kernel, systemd, supervisord, Docker, and a runtime from the JDK of the build.
make_guest() {
    [ ! -d "$work/guest" ] || return 0
    make_base
    local root=$work/guest.new
    rm -rf "$root"
    cp -a "$work/base" "$root"
    printf '#!/bin/sh\nexit 101\n' | install -m 755 /dev/stdin "$root/usr/sbin/policy-rc.d"
    mkdir -p "$root/etc/initramfs-tools/conf.d"
    printf 'MODULES=list\nCOMPRESS=gzip\nRESUME=none\n' >"$root/etc/initramfs-tools/conf.d/small"
    printf 'virtio_pci\nvirtio_blk\next4\ncrc32c_generic\n' >"$root/etc/initramfs-tools/modules"
    unshare -m chroot "$root" sh -ec 'mount -t proc proc /proc
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -o Dpkg::Options::=--force-confold \
            -o Dpkg::Options::=--force-unsafe-io systemd systemd-sysv udev dbus kmod linux-image-amd64 sudo iproute2 procps curl \
            openssl docker.io docker-compose apparmor iptables supervisor
        apt-get clean'
    rm "$root/usr/sbin/policy-rc.d"
    # Debian 12 has no package of Java 25. The directory is the one that the manual names.
    "${JAVA_HOME:+$JAVA_HOME/bin/}jlink" --generate-cds-archive --output "$root/usr/lib/jvm/java-25-openjdk" \
        --add-modules java.se,jdk.charsets,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported
    ln -s /usr/lib/jvm/java-25-openjdk/bin/java "$root/usr/bin"
    mv "$root" "$work/guest"
}

# Creates the disk of the guest. At each boot, a service runs guest.sh from the shared directory.
make_disk() {
    [ ! -f "$work/guest.img" ] || return 0
    make_guest
    local root=$work/guest
    cat >"$root/etc/fstab" <<END
/dev/vda / ext4 rw 0 0
share /share 9p trans=virtio,msize=512000 0 0
logs /logs 9p trans=virtio 0 0
END
    cat >"$root/etc/systemd/system/tests.service" <<END
[Unit]
RequiresMountsFor=/share /logs
[Service]
ExecStart=/bin/bash /share/tests/guest.sh
StandardOutput=journal+console
[Install]
WantedBy=multi-user.target
END
    echo guest >"$root/etc/hostname"
    mkdir -p "$root/share" "$root/logs"
    chroot "$root" sh -c 'systemctl enable tests; systemctl disable docker containerd supervisor'
    mke2fs -q -t ext4 -d "$root" "$work/guest.img.new" 8G
    mv "$work/guest.img.new" "$work/guest.img"
}

# Creates $work/rocketmq: Apache's jars, with a stand-in for its scripts, which Maven Central does not have.
make_rocketmq() {
    local script
    [ -d "$work/rocketmq/lib" ] || mvn -B -ntp -f "$checkout/namesrv-server/system-tests/src/test/peers/pom.xml" -Pfield \
        -Drocketmq.version=5.3.3 dependency:copy-dependencies -DexcludeArtifactIds=rocketmq-rocksdb,rocksdbjni,grpc-netty-shaded \
        -DoutputDirectory="$work/rocketmq/lib"
    for script in mqnamesrv mqcontroller mqbroker mqshutdown mqadmin; do
        install -D "$tests/rocketmq-script" "$work/rocketmq/bin/$script"
    done
    install -m 644 "$tests/checks.sh" "$work/rocketmq/bin"
}

prepare_archive() {
    make_base
    mvn -B -ntp -f "$checkout/namesrv-server/system-tests/src/test/peers/pom.xml" -Drocketmq.version=5.5.1 \
        dependency:build-classpath -Dmdep.outputFile="$work/broker.classpath"
}

prepare_image() {
    make_base
}

prepare_wine() {
    # The build on Linux downloads all that the offline build in Wine needs.
    [ -d "$work/maven" ] || (cd "$work" && mvn -B -ntp dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:zip:bin \
        -DoutputDirectory="$work/maven" -DmarkersDirectory="$work/maven")
    [ ! -f "$work/windows/Library/lib/jvm/bin/java.exe" ] || return 0
    HOME=$work micromamba create -y -r "$work/mamba" -p "$work/windows" --platform win-64 --no-deps -c conda-forge openjdk=25
}

prepare_systemd() {
    make_disk
    [ ! -f "$work/$previous.tar.gz" ] || return 0
    rm -rf "$work/previous"
    git -C "$checkout" archive --prefix=previous/ "$previous" | tar x -C "$work"
    (cd "$work/previous" && mvn -B -ntp package -Dmaven.test.skip -DskipArchive -pl namesrv-server/distribution -am)
    mv "$work"/previous/namesrv-server/target/namesrv-*.tar.gz "$work/$previous.tar.gz"
    rm -rf "$work/previous"
}

# Creates the stand-in for the base image, because the guest has no registry: Debian with a runtime from the JDK of the build.
prepare_docker() {
    make_disk
    [ ! -f "$work/base-image.tar" ] || return 0
    local runtime=$work/image/opt/java/openjdk
    rm -rf "$work/image"
    "${JAVA_HOME:+$JAVA_HOME/bin/}jlink" --output "$runtime" --strip-java-debug-attributes \
        --add-modules java.naming,java.net.http,java.sql,jdk.charsets,jdk.management,jdk.net,jdk.unsupported
    "$runtime/bin/java" -Xshare:dump
    # The emulated Docker needs about a second for each megabyte.
    tar cf "$work/image/root.tar" --exclude={perl*,gconv,libapt*,libdb-*,libgnutls*,zoneinfo,./var/lib/dpkg,./usr/share/man} \
        -C "$work/base" . -C "$work/image" opt/java
    mv "$work/image/root.tar" "$work/base-image.tar"
    rm -rf "$work/image"
}

# Later versions of Compose no longer recreate a broker that has only depends_on.
prepare_compose() {
    prepare_docker
    make_rocketmq
    [ -f "$work/compose/bin/docker-compose" ] ||
        HOME=$work micromamba create -y -r "$work/mamba" -p "$work/compose" --no-deps -c conda-forge docker-compose=2.29.0
}

prepare_migration() {
    make_disk
    make_rocketmq
}
