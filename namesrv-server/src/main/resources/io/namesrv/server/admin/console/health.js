import {h, number, count, bytes, duration, time, badge, stats, table} from './dom.js';
import {t} from './language.js';
import {connection} from './api.js';

const HEADINGS = {ok: t`Healthy`, degraded: t`Degraded`, down: t`Down`};

const gauge = (value, max, label) => [h('progress', {value, max, 'aria-label': label}), ' '];

/** The health checks, queues, memory and snapshot of this server. */
export function health(page) {
  let result = null, version = null;
  const draw = () => {
    const {status} = connection;
    if (!result || !status) return;
    const {memory, snapshot, queues} = status;
    page.render(HEADINGS[result.status],
      h('ul', {class: 'checks'}, result.checks.map(check => h('li', {'data-key': check.name}, badge(check.ok ? 'ok' : 'error', check.ok ? t`OK` : t`Failed`), ' ',
        h('b', null, check.name), `: ${check.detail}`))),
      h('h2', null, t`Queues`),
      table(t`Queues`, [t`Queue`, [t`Waiting`, 'n'], [t`Capacity`, 'n'], t`Usage`], Object.entries(queues).map(([lane, queue]) => ({key: lane, cells: [
        lane, number(queue.waiting), number(queue.capacity), gauge(queue.waiting, queue.capacity, t`${lane} usage`)]}))),
      h('h2', null, t`Memory`),
      stats([
        [t`Heap`, gauge(memory.heapUsed, memory.heapMax, t`Heap usage`), t`${bytes(memory.heapUsed)} of ${bytes(memory.heapMax)}`],
        [t`Route tables (estimate)`, bytes(memory.tables)],
        memory.gcCount != null && ['GC', `${count(memory.gcCount, 'run')}, ${duration(memory.gcMs)}`],
        [t`Unsent responses`, bytes(status.outboundPendingBytes)],
      ]),
      h('h2', null, t`Snapshot`),
      snapshot.enabled ? stats([
        [t`Last saved`, snapshot.lastWrite ? time(snapshot.lastWrite) : t`never`],
        [t`Size`, bytes(snapshot.bytes)],
        [t`Pending changes`, number(snapshot.pendingChanges)],
        [t`Errors`, snapshot.errors ? badge('warn', number(snapshot.errors)) : t`none`],
        [t`Directory`, h('code', null, snapshot.dir)],
      ]) : h('p', null, t`Routes are not saved and are lost on a restart (${h('code', null, 'routeSnapshotEnable')}).`),
      version && [h('h2', null, t`Process`), stats([
        [t`Version`, t`${version.version}, commit ${version.commit}`],
        ['Java', version.java], ['Netty', version.netty],
        ['PID', `${version.pid}`], [t`Uptime`, duration(status.uptimeMs)],
        [t`Listen address`, h('code', null, version.listen)],
        version.logs && [t`Logs`, h('code', null, version.logs)],
      ])],
      h('p', null, t`Endpoints: `, ['metrics', 'healthz', 'readyz?verbose', 'api/v1'].map(path => [h('a', {href: path}, `/${path}`), ' '])));
  };
  const load = page.watch(() => 'healthz', response => {
    result = response;
    draw();
  });
  page.get('version').then(response => {
    version = response;
    draw();
  }, () => {});
  page.on('status', draw);
  page.every(5, load);
}
