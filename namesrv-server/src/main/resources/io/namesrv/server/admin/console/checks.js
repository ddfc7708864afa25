import {andMore, badge, copyable, count, h, hint, number, okBadge, table, time} from './dom.js';
import {t} from './language.js';

const TITLES = {
  topic_on_one_broker: t`Topics on only one broker group`,
  broker_without_topics: t`Groups that lack topics`,
  uneven_queues: t`Uneven numbers of queues`,
  order_conf_broken: t`Broken order configurations`,
  group_without_master: t`Groups without a master`,
  write_perm_withheld: t`Groups that stay drained`,
  peer_brokers_differ: t`Brokers that differ between name servers`,
  peer_settings_differ: t`Settings that differ between name servers`,
  certificate_expiring: t`Expiring certificates`,
  limit_nearly_reached: t`Nearly reached limits`,
  view_rule_unused: t`View rules that match no broker`,
};

const title = name => [TITLES[name], ' ', h.code({class: 'muted'}, name)];

function result({total, skipped}) {
  if (total) return badge('warn', count(total, 'finding'));
  return skipped ? [badge('muted', t`Skipped`), ` (${skipped})`] : okBadge(true);
}

const finding = ({object, cause, affected, commands}) =>
  h.li(
    {class: 'finding', 'data-key': object},
    h.b({class: 'name'}, object),
    `: ${cause}`,
    affected.length > 0 && hint(t`Affected: ${affected.join(', ')}`),
    commands.length > 0 && h.pre(copyable(commands.join('\n'), t`commands for ${object}`)),
  );

const unusedSilence = entry => hint(t`The entry ${h.code(entry)} of checksSilenced matches no finding.`);

function headline(report) {
  if (report.total) return count(report.total, 'finding');
  const skipped = report.checks.filter(check => check.skipped).length;
  return skipped ? t`No findings, ${count(skipped, 'check')} skipped` : t`No findings`;
}

function findingSection({name, advice, total, findings}) {
  const list = h.ul(findings.map(finding));
  return h.section({'data-key': name}, h.h2(title(name)), h.p(advice), list, andMore(total - findings.length));
}

/** The standing checks, with their findings and the commands that fix them. */
export function checks(page) {
  const draw = report =>
    page.render(
      headline(report),
      table(t`Checks`, report.checks, check => check.name, [
        [t`Check`, check => title(check.name)],
        [t`Result`, result],
        [t`Silenced`, check => check.silenced > 0 && number(check.silenced), 'n'],
      ]),
      hint(t`Checked at ${time(report.at)}. To accept a finding, add it to the setting checksSilenced.`),
      report.checks.flatMap(check => check.unusedSilences).map(unusedSilence),
      report.checks.filter(check => check.total).map(findingSection),
    );
  const load = page.watch(() => 'checks', draw);
  page.every(5, load);
}
