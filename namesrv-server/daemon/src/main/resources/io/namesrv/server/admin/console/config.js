import {badge, code, h, nameText, table, toggle} from './dom.js';
import {t} from './language.js';

const text = value => (value === '' ? t`empty` : String(value));

const settingTable = settings =>
  table(t`Settings`, settings, setting => setting.key, [
    [t`Key`, setting => nameText(setting.key), 'key'],
    [t`Value`, setting => code(text(setting.value)), 'value'],
    [t`Source`, setting => setting.source, 'value'],
    [t`Default`, setting => code(text(setting.default)), 'value'],
    [t`Description`, setting => [setting.doc, setting.mutable && [' ', badge('muted', t`can be changed at runtime`)]]],
  ]);

export function config(page) {
  let settings = null;
  const draw = () => {
    const all = page.query.has('all');
    const filter = page.param('q').toLowerCase();
    const changed = settings.filter(setting => setting.source !== 'default' && setting.value !== setting.default);
    const matches = ({key, value, doc}) => `${key} ${value} ${doc}`.toLowerCase().includes(filter);
    const shown = (all || filter ? settings : changed).filter(matches);
    const options = [
      [false, t`Changed`, changed.length],
      [true, t`All`, settings.length],
    ];
    const filters = page.filters(toggle(all, options, value => page.setQuery({all: value && 'yes'})));
    const empty = filter ? t`No matching settings.` : t`All settings have their default values.`;
    page.render(t`Configuration`, filters, shown.length ? settingTable(shown) : h.p(empty));
  };
  const path = () => 'config?limit=1000';
  const update = response => {
    settings = response.items;
    draw();
  };
  page.watch(path, update, event => event.kind === 'config_changed');
  page.onQueryChange(() => settings && draw());
}
