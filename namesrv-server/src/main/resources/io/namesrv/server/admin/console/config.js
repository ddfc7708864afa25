import {h, badge, table, toggle} from './dom.js';
import {t} from './language.js';

const text = value => value === '' || value === null ? t`empty` : Array.isArray(value) ? value.join(', ') : String(value);

export function config(page) {
  let settings = null;
  const draw = () => {
    const all = page.query.has('all'), filter = page.param('q').toLowerCase();
    const changed = settings.filter(setting => setting.source !== 'default');
    const shown = (all || filter ? settings : changed).filter(({key, value, doc}) => `${key} ${value} ${doc}`.toLowerCase().includes(filter));
    page.render(t`Configuration`,
      page.filters(toggle(all, [[false, t`Changed`, changed.length], [true, t`All`, settings.length]], value => page.setQuery({all: value && 'yes'}))),
      shown.length ? table(t`Settings`, [[t`Key`, 'key'], [t`Value`, 'value'], [t`Source`, 'value'], [t`Default`, 'value'], t`Description`], shown.map(setting => ({key: setting.key, cells: [
        h('span', {class: 'name'}, setting.key), h('code', null, text(setting.value)), setting.source, h('code', null, text(setting.default)),
        [setting.doc, setting.mutable && [' ', badge('muted', t`can be changed at runtime`)]]]})))
        : h('p', null, filter ? t`No matching settings.` : t`All settings have their default values.`));
  };
  page.watch(() => 'config?limit=1000', response => {
    settings = response.items;
    draw();
  }, event => event.kind === 'config_changed');
  page.onQueryChange(() => settings && draw());
}
