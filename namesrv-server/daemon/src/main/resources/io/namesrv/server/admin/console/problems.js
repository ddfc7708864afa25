// Loads the list of current problems for all pages, and draws problems. `updates` dispatches `problems` after each change.
import {connection, dispatch, updates} from './api.js';
import {commandBlock, repairBlock} from './commands.js';
import {
  badge,
  brokerLink,
  clientLink,
  copyable,
  count,
  h,
  hint,
  list,
  number,
  phrase,
  shellQuoted,
  time,
  topicLink,
  unbroken,
  url,
  withEscapes,
} from './dom.js';
import {t, translate} from './language.js';
import {Source} from './source.js';

/** The numbers of findings of a check, and of names of a finding, that are shown at first. */
const FINDINGS_MAX = 3;
const DETAILS_MAX = 5;

/** The severities, most severe first. */
const SEVERITIES = {
  error: {tone: 'error', name: t`Error`, counted: total => count(total, 'error')},
  warning: {tone: 'warn', name: t`Warning`, counted: total => count(total, 'warning')},
  risk: {tone: 'risk', name: t`Risk`, counted: total => count(total, 'risk')},
  info: {tone: 'muted', name: t`Info`, counted: total => count(total, 'note')},
};

/** The title of each check, and the page that its objects belong to. */
const CHECKS = {
  topic_unavailable: [t`Unavailable topics`, 'topics'],
  topic_missing: [t`Queried topics that do not exist`, 'topics'],
  topics_skipped: [t`Topics skipped because of a limit`, 'brokers'],
  server_without_brokers: [t`Name servers without brokers`, 'compare'],
  locked_out: [t`Programs that are locked out`, 'connections'],
  broker_rejected: [t`Rejected brokers`, 'brokers'],
  broker_cut_off: [t`Brokers that only this server cannot hear`, 'brokers'],
  broker_late: [t`Late brokers`, 'brokers'],
  broker_silent: [t`Brokers that do not respond`, 'brokers'],
  broker_not_probed: [t`Brokers that probes do not reach`, 'brokers'],
  broker_lost: [t`Lost brokers`, 'brokers'],
  broker_borrowed: [t`Borrowed brokers`, 'brokers'],
  peer_unreachable: [t`Unreachable name servers`, 'compare'],
  reload_failed: [t`Files that cannot be reloaded`, 'health'],
  server_degraded: [t`Failed health checks`, 'health'],
  broker_address_unusable: [t`Broker addresses that clients cannot use`, 'brokers'],
  broker_identity_contested: [t`Brokers with conflicting names or addresses`, 'brokers'],
  write_queues_exceed_read: [t`More write queues than read queues`, 'topics'],
  message_types_differ: [t`Topics with different message types`, 'topics'],
  member_without_role: [t`Brokers without a role`, 'brokers'],
  group_drained: [t`Drained groups`, 'brokers'],
  topic_on_one_broker: [t`Topics on only one broker group`, 'topics'],
  broker_without_topics: [t`Groups that lack topics`, 'brokers'],
  uneven_queues: [t`Uneven numbers of queues`, 'topics'],
  master_lacks_topics: [t`Topics that a master lacks`, 'brokers'],
  order_conf_broken: [t`Broken order configurations`, 'topics'],
  group_without_master: [t`Groups without a master`, 'brokers'],
  master_crashing: [t`Masters that keep crashing`, 'brokers'],
  write_perm_withheld: [t`Groups that stay drained`, 'brokers'],
  peer_brokers_differ: [t`Brokers that differ between name servers`, 'compare'],
  peer_drains_differ: [t`Drains that differ between name servers`, 'compare'],
  peer_topics_differ: [t`Topics that only some name servers have`, 'compare'],
  peer_keys_differ: [t`Keys that differ between name servers`, 'compare'],
  peer_settings_differ: [t`Settings that differ between name servers`, 'compare'],
  certificate_expiring: [t`Expiring certificates`, 'health'],
  limit_nearly_reached: [t`Nearly reached limits`, 'health'],
  view_rule_unused: [t`View rules that are unused or wrong`, 'config'],
};

export const checkTitle = name => CHECKS[name]?.[0] ?? name;
export const pageOf = check => CHECKS[check.name]?.[1];

const GROUP_CHECKS = ['topic_unavailable', 'peer_brokers_differ', 'peer_drains_differ'];

/** Returns whether the findings of a check belong on the page of a broker group. */
export const isAboutGroups = check => pageOf(check) === 'brokers' || GROUP_CHECKS.includes(check.name);

/** The checks that have findings, in the form of /api/v1/checks; undefined at first, null while they are unknown. */
let latest;
/** The response that `latest` comes from. */
let report;

/** Returns the checks that have findings, most severe first. Returns nothing while they are unknown. */
export const problems = () => latest;

/** Returns the summary of an outage, or null. */
export const outage = () => report?.outage ?? null;

/** Returns the brokers for which the server waits after its start, or null. */
export const waiting = () => report?.waiting ?? null;

/** A server without peers has nothing to compare. */
export const isApplicable = check => connection.status.comparePeers || pageOf(check) !== 'compare';

/** Returns how many checks could not inspect everything. */
export const skippedChecks = () => Object.keys(report?.skipped ?? {}).filter(name => isApplicable({name})).length;

/** Returns why a check could not inspect everything, or nothing. */
export const skipReasonOf = name => report?.skippedPhrases[name];

export const urgentProblems = page => (problems() ?? []).filter(check => isUrgent(check) && pageOf(check) === page);

/** Converts a response of /api/v1/problems to the form of /api/v1/checks. */
export function groupByCheck({items, omitted, unavailableTopics, moreUnavailableTopics}) {
  const checks = new Map();
  for (const {check: name, severity, meaning, cause, ...finding} of items) {
    if (!checks.has(name)) {
      checks.set(name, {name, severity, meaning, total: omitted[name] ?? 0, unconfirmed: {}, findings: []});
    }
    const check = checks.get(name);
    check.findings.push({...finding, phrase: cause});
    check.total++;
    if (severity !== check.severity) check.unconfirmed[severity] = (check.unconfirmed[severity] ?? 0) + 1;
  }
  return [...checks.values()].map(check =>
    check.name === 'topic_unavailable' ? {...check, unavailableTopics, moreUnavailableTopics} : check,
  );
}

const source = new Source(() => (connection.status.ready ? 'problems' : null), publish);

function publish() {
  const isKnown = connection.live && !source.isOutdated;
  if (isKnown && !source.hasResponded) return;
  const current = isKnown ? source.data : null;
  if (current === report) return;
  report = current;
  latest = report && groupByCheck(report);
  dispatch('problems');
}

updates.addEventListener('status', () => {
  source.poll();
  publish();
});
updates.addEventListener('connection', () => {
  source.cancel();
  if (!connection.live) publish();
});

/** Returns whether clients are affected or can soon be. Risks and notes also occur in a healthy cluster. */
export const isUrgent = ({severity}) => severity === 'error' || severity === 'warning';

export const bySeverity = (a, b) =>
  Object.keys(SEVERITIES).indexOf(a.severity) - Object.keys(SEVERITIES).indexOf(b.severity);

/** Returns the number of a check's findings with a severity. One that is not yet confirmed has its own. */
function totalOf({severity: usual, total, unconfirmed = {}}, severity) {
  const confirmed = Object.values(unconfirmed).reduce((rest, number) => rest - number, total);
  return (unconfirmed[severity] ?? 0) + (severity === usual ? confirmed : 0);
}

/** Returns the tone, number and text for each severity that has findings. */
export const totals = checks =>
  Object.entries(SEVERITIES)
    .map(([severity, {tone, counted}]) => {
      const total = checks.reduce((sum, check) => sum + totalOf(check, severity), 0);
      return {tone, total, text: counted(total)};
    })
    .filter(({total}) => total > 0);

/** Returns a text such as "1 error, 2 warnings". A skipped check can hide problems. */
export function summaryText(checks, skipped = 0) {
  if (!checks) return checks === undefined ? t`Loading…` : t`Problems unknown`;
  const text = list(totals(checks).map(total => total.text)).join('');
  if (skipped === 0) return text || (waiting() ? t`No problems so far` : t`No problems`);
  const found = text || (waiting() ? t`No problems so far` : t`No problems found`);
  return t`${found}, ${count(skipped, 'check')} skipped`;
}

export function summaryBadges(checks, skipped = 0) {
  const isAllClear = checks && skipped === 0 && !waiting();
  if (!checks?.length) return badge(isAllClear ? 'ok' : 'muted', summaryText(checks, skipped));
  const found = totals(checks).map(({tone, text}) => badge(tone, text));
  return [found, skipped > 0 && badge('muted', t`${count(skipped, 'check')} skipped`)];
}

export const severityBadge = severity => badge(SEVERITIES[severity].tone, SEVERITIES[severity].name);

/** A box in the colour of a severity; green without one. */
export const card = (severity, key, ...content) =>
  h.section({class: `card ${SEVERITIES[severity]?.tone ?? 'ok'}`, 'data-key': key}, content);

/** Returns the group of a broker that is named `GROUP` or `GROUP/ID`. */
export const groupOf = object => object.replace(/\/-?\d+$/, '');

/** Returns the cause of a finding, in which its topic and its groups are links. */
function cause({object, groups, topics, phrase: sentence}) {
  const link = text => {
    if (text === object && topics.includes(text)) return topicLink(text);
    const group = groups.find(name => text === name || (text === object && groups.length === 1));
    return group !== undefined && brokerLink(group, text);
  };
  return phrase(sentence, link);
}

/** Returns a function that draws an affected name of a check, as a link if it has a page. */
export const affectedLink = check => name => {
  if (['topic_unavailable', 'broker_without_topics', 'master_lacks_topics'].includes(check)) return topicLink(name);
  if (check !== 'topic_missing') return unbroken(name);
  // A peer reports only that it has clients of the topic; its address is the last word.
  return name.includes(' ') ? t`clients of ${unbroken(name.split(' ').at(-1))}` : clientLink(name);
};

function affectedNames(check, {id, object, affected, affectedOmitted, phrase: {values}}) {
  if (affected.every(name => values.some(({text}) => text === name))) return null;
  const shown = affected.slice(0, DETAILS_MAX);
  const others = affected.length + affectedOmitted - shown.length;
  // A finding has only the first clients of a missing topic. The page of the topic has all.
  const href = check.name === 'topic_missing' ? url('topic', object) : url('finding', check.name, id);
  return hint(t`Affected: ${list(shown.map(affectedLink(check.name)))}`, others > 0 && [' · ', moreLink(href, others)]);
}

const moreLink = (href, total) => h.a({href, class: 'nowrap'}, t`${number(total)} more`);

/** This command is not among the commands of the finding, because it repairs nothing. */
const dismissal = broker =>
  hint(
    connection.status.comparePeers
      ? t`If it was removed on purpose, run on each name server: `
      : t`If it was removed on purpose, run: `,
    copyable(`mqnamesrv dismiss ${broker.startsWith('-') ? '-- ' : ''}${shellQuoted(withEscapes(broker))}`, t`command`),
  );

const findingItem = (check, finding) =>
  h.li(
    {class: 'finding', 'data-key': finding.id},
    h.p(cause(finding), ' ', finding.since && h.small({class: 'nowrap'}, t`since ${time(finding.since)}`)),
    affectedNames(check, finding),
    check.name === 'broker_lost' && dismissal(finding.object),
  );

const translated = text => translate(text) ?? text;

/** Draws the distinct sentences of one part of the repairs of some findings. The complete script has all of them. */
function repairRow(title, findings, part, max = Infinity) {
  const sentences = new Map(findings.flatMap(finding => finding[part]).map(sentence => [sentence.text, sentence]));
  const shown = [...sentences.values()].slice(0, max);
  return shown.length > 0 && [h.dt(title), h.dd(shown.map(sentence => h.div(phrase(sentence))))];
}

/** Draws findings that have the same advice, of which only the first `max` are shown, with their commands. */
function adviceParts(check, findings, max, heading) {
  const [{advice}] = findings;
  const hidden = findings.length - max;
  return [
    h.div(
      heading,
      h.ul(findings.slice(0, max).map(finding => findingItem(check, finding))),
      hidden > 0 && h.p(h.a({href: url('check', check.name)}, t`All findings`)),
    ),
    h.dl(
      heading && [h.dt(t`Effect`), h.dd(translated(check.meaning))],
      repairRow(t`Do first`, findings, 'firstSteps'),
      h.dt(t`Action`),
      h.dd(translated(advice)),
      repairRow(t`Note`, findings, 'omissions', FINDINGS_MAX),
    ),
    repairBlock(check.name, findings, check.total > check.findings.length),
  ];
}

const topicCount = ({unavailableTopics: topics, moreUnavailableTopics}) =>
  moreUnavailableTopics ? t`at least ${count(topics, 'topic')}` : count(topics, 'topic');

/** Draws a check with its effect, and for each action up to `max` causes and the commands. */
export function findingsCard(check, max = Infinity) {
  // One finding can stand for many topics.
  const {name, severity, total, findings, unavailableTopics: topics} = check;
  const size = topics > 1 ? topicCount(check) : total > 1 && count(total, 'finding');
  const sizeLink = size && h.small(h.a({href: url('check', name)}, size));
  const heading = h.h2(severityBadge(severity), ' ', checkTitle(name), ' ', sizeLink);
  const actions = [...new Set(findings.map(({advice}) => advice))];
  const withAdvice = action => findings.filter(({advice}) => advice === action);
  return card(
    severity,
    name,
    actions.map((action, index) => adviceParts(check, withAdvice(action), max, index === 0 && heading)),
  );
}

/** Draws only the first findings of a check, so that one check cannot hide the others. */
export const problemCard = check => findingsCard(check, FINDINGS_MAX);

/** Draws a check in one line, with its first finding. */
const problemLine = check =>
  card(
    check.severity,
    check.name,
    h.p(
      severityBadge(check.severity),
      ' ',
      cause(check.findings[0]),
      ' ',
      h.a({href: url('check', check.name)}, t`What to do`),
      check.total > 1 && [' · ', moreLink(url('check', check.name), check.total - 1)],
    ),
  );

/** The checks of brokers whose findings the summary of an outage covers. */
const FAILURE_CHECKS = ['broker_lost', 'broker_late', 'broker_silent', 'broker_cut_off', 'group_without_master'];
const OUTAGE_CHECKS = ['topic_unavailable', ...FAILURE_CHECKS];

/** Returns whether a check only repeats the summary of an outage of one group. */
function repeatsOutage({name, total, findings}) {
  if (outage()?.scope !== 'group' || !FAILURE_CHECKS.includes(name) || total > findings.length) return false;
  const [group] = outage().places;
  return findings.every(({groups, brokerId}) => groups.length === 1 && groups[0] === group && !brokerId);
}

/** Returns the checks that add something to the summary of the outage. */
export const otherProblems = () => (problems() ?? []).filter(check => !repeatsOutage(check));

/** An outage is red like its critical alert, even if all its findings are warnings. */
const outageBadge = () => badge('error', t`Outage`);

/** Draws for which brokers the server waits after its start, and for how long. */
export const waitingCard = () =>
  waiting() && card('info', 'waiting', h.p(badge('muted', waitingLabel()), ' ', phrase(waiting().text)));

const waitingLabel = () => (waiting().remainingMs > 0 ? t`Just started` : t`Just returned`);

/** Draws the state of the cluster for the header. */
export const stateBadges = () =>
  outage()
    ? [outageBadge(), problems().length > 0 && summaryBadges(problems(), skippedChecks())]
    : summaryBadges(problems(), skippedChecks());

const outageLine = ({headline}) =>
  card('error', 'outage', h.p(outageBadge(), ' ', phrase(headline), ' · ', h.a({href: '#/'}, t`What to do`)));

/** Draws a line for each check, but only one for all checks of an outage. */
export function problemLines(checks) {
  const others = checks.filter(({name}) => !outage() || !OUTAGE_CHECKS.includes(name));
  return [others.length < checks.length && outageLine(outage()), others.map(problemLine)];
}

/** Draws the first of some topics, with a link to the others. */
function topicsLine(title, names, total, href) {
  const links = names.slice(0, DETAILS_MAX).map(topicLink);
  const others = total - links.length;
  return h.p(
    {class: 'unavailable', 'data-key': href},
    h.b(title, t`: `),
    list(links),
    others > 0 && [' · ', moreLink(href, others)],
  );
}

function unavailableTopicsLine() {
  const check = problems().find(({name}) => name === 'topic_unavailable');
  if (!check) return null;
  const names = new Set(check.findings.flatMap(({topics}) => topics));
  return topicsLine(checkTitle(check.name), [...names], check.unavailableTopics, url('check', check.name));
}

function topicsInDoubtLine() {
  const {items, total} = report.topicsInDoubt;
  return total > 0 && topicsLine(t`Topics that may be unavailable`, items, total, url('topics', {inDoubt: true}));
}

/** Draws the summary of an outage without its headline, which is the heading of the page. */
export const outageCard = ({cause, since, evidence, routing, advice, commands}) =>
  card(
    'error',
    'outage',
    h.div(
      h.h2(outageBadge(), ' ', phrase(cause)),
      h.p(phrase(evidence), ' ', h.small({class: 'nowrap'}, t`since ${time(since)}`)),
      routing.text !== '' && h.p(phrase(routing)),
      unavailableTopicsLine(),
      topicsInDoubtLine(),
    ),
    h.dl(h.dt(t`Action`), h.dd(phrase(advice))),
    commandBlock(commands, t`Brokers`),
  );
