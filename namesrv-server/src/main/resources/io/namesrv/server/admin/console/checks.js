import {h, number, count, time, badge, table, copyable} from './dom.js';
import {t} from './language.js';

const result = ({total, skipped}) => total ? badge('warn', count(total, 'finding'))
  : skipped ? [badge('muted', t`Skipped`), ` ${skipped}`] : badge('ok', t`OK`);

const finding = ({object, cause, affected, commands}) => h('li', {class: 'finding', 'data-key': object},
  h('b', {class: 'name'}, object), `: ${cause}`,
  affected.length > 0 && h('p', {class: 'muted'}, t`Affected: ${affected.join(', ')}`),
  commands.length > 0 && h('pre', null, copyable(commands.join('\n'), t`commands for ${object}`)));

/** The standing checks, with their findings and the commands that fix them. */
export function checks(page) {
  const load = page.watch(() => 'checks', report => page.render(report.total ? count(report.total, 'finding') : t`No findings`,
    table(t`Checks`, [t`Check`, t`Result`, [t`Silenced`, 'n']],
      report.checks.map(check => ({key: check.name, cells: [h('code', null, check.name), result(check), check.silenced > 0 && number(check.silenced)]}))),
    h('p', {class: 'muted'}, t`Checked at ${time(report.at)}. To accept a finding, add it to the setting checksSilenced.`),
    report.checks.filter(check => check.total).map(({name, advice, total, findings}) => h('section', {'data-key': name},
      h('h2', null, name), h('p', null, advice), h('ul', null, findings.map(finding)),
      total > findings.length && h('p', null, t`and ${number(total - findings.length)} more`)))));
  page.every(5, load);
}
