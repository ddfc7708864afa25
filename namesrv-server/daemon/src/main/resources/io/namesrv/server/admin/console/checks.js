import {badge, count, h, hint, number, okBadge, table, time} from './dom.js';
import {detail, t} from './language.js';
import {bySeverity, checkTitle, problemCard, summaryBadges, summaryText} from './problems.js';

function result(check) {
  if (check.total) return summaryBadges([check]);
  return check.skipped ? [badge('muted', t`Skipped`), t`: `, detail(check.skipped)] : okBadge(true);
}

const unusedSilence = entry => hint(t`The entry ${h.code(entry)} of checksSilenced matches no problem.`);

function headline(checks) {
  const skipped = checks.filter(check => check.skipped).length;
  return skipped ? t`${summaryText(checks)}, ${count(skipped, 'check')} skipped` : summaryText(checks);
}

/** All standing checks: their problems, and the result of each. */
export function checks(page) {
  const draw = report => {
    const sorted = report.checks.toSorted(bySeverity);
    page.render(
      headline(sorted),
      sorted.filter(check => check.total).map(problemCard),
      h.h2(t`All checks`),
      table(t`Checks`, sorted, check => check.name, [
        [t`Check`, check => [checkTitle(check.name), ' ', h.code({class: 'muted'}, check.name)]],
        [t`Result`, result],
        [t`Silenced`, check => check.silenced > 0 && number(check.silenced), 'n'],
      ]),
      hint(t`Checked at ${time(report.at)}. To accept a problem, add it to the setting checksSilenced.`),
      sorted.flatMap(check => check.unusedSilences).map(unusedSilence),
    );
  };
  const load = page.watch(() => 'checks', draw);
  page.every(2, load);
}
