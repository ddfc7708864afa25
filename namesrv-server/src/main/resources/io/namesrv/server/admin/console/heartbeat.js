// Draws for each broker the time since its last heartbeat as a part of its timeout.

import {connection, stream} from './api.js';
import {badge, copyable, duration, h, hint} from './dom.js';
import {t} from './language.js';
import {problems} from './problems.js';

/** Brokers send a heartbeat every 30 s. */
const INTERVAL_MILLIS = 30_000;
const LATE_MILLIS = 40_000;

const STATES = {
  NOT_AVAILABLE: ['error', t`Not available`],
  SUSPECT: ['warn', t`Suspect`],
  PROVISIONAL: ['muted', t`Provisional`],
};

/** The states of a group that is not in service, with the words of the commands. */
const GROUP_STATES = {
  drained: ['muted', t`Drained`],
  read_only: ['muted', t`Read-only`],
  cut_off: ['warn', t`Cut off`],
  rejected: ['warn', t`Rejected`],
  without_master: ['warn', t`Without master`],
  unresponsive: ['warn', t`Unresponsive`],
  lost: ['error', t`Lost`],
};
const TONES = ['error', 'warn', 'muted', 'ok'];

/** Brokers as the API returns them, with the time of their last heartbeat as `seenAt`. */
const brokers = new Map();
const keyOf = ({cluster, name, id}) => JSON.stringify([cluster, name, id]);

/** Replaces all brokers with the items of an API response. */
export function setBrokers(items) {
  const previous = new Map(brokers);
  brokers.clear();
  for (const item of items) {
    // the stream may have reported a newer heartbeat than this response
    brokers.set(keyOf(item), {
      ...item,
      seenAt: Math.max(Date.now() - item.ageMs, previous.get(keyOf(item))?.seenAt ?? 0),
    });
  }
}

stream.addEventListener('seen', ({detail}) => {
  for (const [cluster, name, id, age] of detail.brokers) {
    const broker = brokers.get(keyOf({cluster, name, id}));
    if (broker) broker.seenAt = Date.now() - age;
  }
});

/** Milliseconds since the last heartbeat. Stands still while the stream is lost. */
const age = broker => Math.max(0, (connection.live ? Date.now() : connection.since) - broker.seenAt);

/** The server knows the interval of each broker, so its list of problems decides if that list is complete. */
function isLate(broker) {
  if (age(broker) <= Math.min(LATE_MILLIS, broker.timeoutMs / 3)) return false;
  if (!problems()) return true;
  const {total = 0, findings = []} = problems().find(check => check.name === 'broker_late') ?? {};
  return total > findings.length || findings.some(({object}) => object === `${broker.name}/${broker.id}`);
}

function status(broker) {
  if (STATES[broker.state]) return STATES[broker.state];
  if (age(broker) >= broker.timeoutMs || isLate(broker)) return ['warn', t`Late`];
  const group = GROUP_STATES[broker.groupState];
  return broker.id === 0 && group?.[0] === 'warn' ? group : ['ok', t`Alive`];
}

/** Shows the state of the group of a broker, unless the group is in service. */
export const groupBadge = ({groupState}) => groupState in GROUP_STATES && badge(...GROUP_STATES[groupState]);

/** Returns the worst state among some brokers: 0 error, 1 warning, 2 provisional, 3 alive. */
export const rank = items =>
  Math.min(3, ...items.map(item => TONES.indexOf(status(brokers.get(keyOf(item)) ?? item)[0])));

const width = broker => `${Math.min(100, (age(broker) / broker.timeoutMs) * 100).toFixed(1)}%`;
const label = broker => t`Last seen ${duration(age(broker))} ago, timeout ${duration(broker.timeoutMs)}`;

/** Explains the bars, and the state of restored brokers if there are any. */
export const legend = () =>
  hint(
    t`Each bar shows the time since the last heartbeat, with a mark every 30 s. It is full at the timeout. `,
    [...brokers.values()].some(({state}) => state === 'PROVISIONAL') &&
      t`A provisional broker is in the routes, but has not registered at this server yet.`,
  );

/** Shows the state of a removed broker, given the event of its removal. */
export const removalBadge = ({kind}) =>
  kind === 'broker_unregistered' ? badge('muted', t`Unregistered`) : badge('warn', t`Offline`);

export const stateBadge = item => badge(...status(brokers.get(keyOf(item))));

/** Formats the time since the last heartbeat of a broker. */
export const lastSeen = item => duration(age(brokers.get(keyOf(item))));

/** Shows one broker: its id and role, the bar and its state, and on request its address. */
export function heartbeat(item, showAddress) {
  const broker = brokers.get(keyOf(item));
  const [tone, text] = status(broker);
  const ticks = [];
  for (let at = INTERVAL_MILLIS; at < broker.timeoutMs && ticks.length < 20; at += INTERVAL_MILLIS) {
    const x = `${(at / broker.timeoutMs) * 100}%`;
    ticks.push(h.line({x1: x, x2: x, y2: '100%'}));
  }
  const fill = h.rect({class: 'fill', width: width(broker), height: '100%'});
  return h.li(
    {'data-key': keyOf(item), class: `member ${tone}`},
    h.span({class: 'role', title: item.addr}, `${item.id} ${item.role}`),
    h.svg({class: 'bar', role: 'img', 'aria-label': label(broker)}, fill, ticks),
    h.span({class: 'age'}, duration(age(broker))),
    badge(tone, text),
    showAddress && copyable(item.addr, t`address`),
  );
}

/** Updates the bars on the page. Returns whether a state has changed, so that the page must be rendered again. */
export function updateBars() {
  let changed = false;
  for (const element of document.querySelectorAll('.member')) {
    const broker = brokers.get(element.dataset.key);
    if (!broker) continue;
    changed ||= !element.classList.contains(status(broker)[0]);
    const [, bar, ageText] = element.children;
    bar.setAttribute('aria-label', label(broker));
    bar.firstChild.setAttribute('width', width(broker));
    ageText.textContent = duration(age(broker));
  }
  return changed;
}
