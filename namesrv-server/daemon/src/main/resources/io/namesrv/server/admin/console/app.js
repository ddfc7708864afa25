// The frame of the console: navigation, connection status, token dialog and page changes.

import {connect, connection, get, setToken, stream} from './api.js';
import {broker} from './broker.js';
import {brokers} from './brokers.js';
import {checks} from './checks.js';
import {compare} from './compare.js';
import {config} from './config.js';
import {connections} from './connections.js';
import {badge, button, duration, h, number, render} from './dom.js';
import {events} from './events.js';
import {health} from './health.js';
import {impact} from './impact.js';
import {language, otherLanguage, switchLanguage, t} from './language.js';
import {overview} from './overview.js';
import {isUrgent, outage, pageOf, problemLines, problems, stateBadges, summaryText, totals} from './problems.js';
import {topic} from './topic.js';
import {topics} from './topics.js';

const PAGES = {
  __proto__: null,
  '': overview,
  brokers,
  broker,
  topics,
  topic,
  connections,
  events,
  checks,
  impact,
  compare,
  config,
  health,
};
const NAV = {
  '': t`Overview`,
  brokers: t`Brokers`,
  topics: t`Topics`,
  connections: t`Clients`,
  events: t`Events`,
  checks: t`Checks`,
  compare: t`Compare`,
  config: t`Configuration`,
  health: t`Health`,
};
/** Previous names of pages, for bookmarks. */
const ALIASES = {__proto__: null, clients: 'connections', divergence: 'compare'};

/** A page reloads at most once a second, and after an event not before the server's cached lists contain the change. */
const RELOAD_MILLIS = 1000;
const CACHE_MILLIS = 300;
const RETRY_MILLIS = 5000;

const main = document.querySelector('#main');
const notice = document.querySelector('#notice');
const nav = document.querySelector('nav');
const server = document.querySelector('#server');
const state = document.querySelector('#state');
let current = null;
/** The page that is marked in the navigation. */
let selected = '';
/** The selector of the element that gets the focus when the page is rendered. */
let focusTarget = null;

/** One visit to a page. Its listeners, timers and requests end with the visit. */
class Page {
  #closed = new AbortController();
  #queryChanged = () => {};

  /** Draws the problems below the heading. By default, these are the reason for the badge of the page's tab. */
  drawProblems = () => problemLines(urgentProblems(this.name));

  constructor(name, names, query) {
    this.name = name;
    this.names = names;
    this.query = query;
  }

  close() {
    this.#closed.abort();
  }

  render(heading, ...content) {
    if (this.#closed.signal.aborted) return;
    const {activeElement} = document; // loses the focus when it is moved
    const related = h.div({id: 'problems', 'data-key': 'problems'}, this.drawProblems());
    render(main, h.h1({tabindex: -1, 'aria-live': 'polite'}, heading), related, ...content);
    updateTitle();
    let target = focusTarget ? main.querySelector(focusTarget) : activeElement;
    if (!target?.isConnected) target = main.firstChild;
    if (target !== document.activeElement) target.focus({preventScroll: true});
    focusTarget = null;
  }

  on(type, listener) {
    stream.addEventListener(type, ({detail}) => listener(detail), {signal: this.#closed.signal});
  }

  /** Runs an action every few seconds while the server is connected. */
  every(seconds, action) {
    let ticks = 0;
    this.on('status', () => ++ticks % seconds === 0 && action());
  }

  get(path) {
    return get(path, this.#closed.signal);
  }

  /**
   * Loads and draws data, and again after relevant events and reconnects. If loading fails, the previous data stays,
   * greyed out. A rejected request shows its error and the controls that can correct it. Returns a function that loads
   * immediately. `read` sends the request.
   */
  watch(path, draw, isRelevant = () => false, controls = () => null, read = get) {
    let request = null;
    let timer = 0;
    let loadedAt = 0;
    let loading = false;
    const load = async () => {
      clearTimeout(timer);
      timer = 0;
      loadedAt = performance.now();
      request?.abort();
      const own = new AbortController();
      request = own;
      this.#closed.signal.addEventListener('abort', () => own.abort(), {signal: own.signal});
      loading = true;
      const result = await read(path(), own.signal).catch(e => e);
      if (own.signal.aborted) return;
      loading = false;
      const failed = result instanceof Error && !(result.status < 500);
      main.classList.toggle('outdated', failed);
      if (failed) timer ||= setTimeout(load, RETRY_MILLIS);
      if (!(result instanceof Error)) draw(result);
      else if (result.status && result.status !== 401 && !(failed && main.querySelector('h1'))) {
        this.render(result.message, controls(), h.p(result.hint));
      }
    };
    // Events must not abort a slow request, or a large cluster would never be drawn while it changes.
    const loadWhenIdle = () => {
      if (loading) timer = setTimeout(loadWhenIdle, CACHE_MILLIS);
      else load();
    };
    const loadSoon = () => {
      timer ||= setTimeout(loadWhenIdle, Math.max(CACHE_MILLIS, loadedAt + RELOAD_MILLIS - performance.now()));
    };
    this.#closed.signal.addEventListener('abort', () => clearTimeout(timer));
    this.on('event', event => isRelevant(event) && loadSoon());
    this.on('gap', loadSoon);
    this.on('reload', load);
    load();
    return load;
  }

  /** Changes the query in the address bar, so that the address can be shared, and notifies the page. */
  setQuery(changes) {
    for (const [name, value] of Object.entries(changes)) {
      if (value) this.query.set(name, value);
      else this.query.delete(name);
    }
    const query = this.query.toString();
    this.#queryChanged();
    // This call is last because browsers limit its rate.
    history.replaceState(null, '', location.hash.split('?')[0] + (query && `?${query}`));
  }

  onQueryChange(listener) {
    this.#queryChanged = listener;
  }

  param(name) {
    return this.query.get(name) ?? '';
  }

  /** Returns the named query parameters, without empty ones. */
  params(...names) {
    return Object.fromEntries(names.filter(name => this.param(name)).map(name => [name, this.param(name)]));
  }

  /** A list that sets a query parameter. */
  select(label, name, options) {
    const option = ([value, text]) => h.option({'data-key': value, value, selected: value === this.param(name)}, text);
    const onchange = event => this.setQuery({[name]: event.target.value, from: ''});
    return h.label(`${label} `, h.select({onchange}, Object.entries(options).map(option)));
  }

  /** Buttons that set the query parameter `from`, unless all items fit on one page. */
  pager(from, size, total) {
    if (total <= size) return null;
    return h.p(
      {class: 'pages'},
      button(t`Previous`, () => this.setQuery({from: Math.max(0, from - size)}), {disabled: from === 0}),
      t` ${number(from + 1)} to ${number(Math.min(total, from + size))} of ${number(total)} `,
      button(t`Next`, () => this.setQuery({from: from + size}), {disabled: from + size >= total}),
    );
  }

  /** The search field, followed by other filters. */
  filters(...others) {
    const oninput = event => this.setQuery({q: event.target.value, from: ''});
    const search = h.label(t`Filter `, h.input({type: 'search', value: this.param('q'), oninput}));
    return h.form({class: 'filters', role: 'search', onsubmit: event => event.preventDefault()}, search, others);
  }
}

/** The name server's host and port. Through an SSH tunnel the address bar shows only localhost. */
const serverName = () =>
  `${connection.status?.host ?? location.hostname}${connection.status ? `:${connection.status.port}` : ''}`;

function updateTitle() {
  const heading = main.querySelector('h1')?.textContent ?? '';
  const offline = connection.paused ? t`Paused` : t`No data`;
  const parts = connection.live ? [outage() ? t`Outage` : summaryText(problems()), heading] : [offline];
  document.title = [...new Set(parts), serverName(), 'namesrv'].filter(Boolean).join(' · ');
}

const urgentProblems = page => (problems() ?? []).filter(check => isUrgent(check) && pageOf(check) === page);

/** Shows the severity of the most severe problems of a page. */
function tabBadge(page) {
  const [worst] = totals(page === 'checks' ? (problems() ?? []) : urgentProblems(page));
  if (!worst) return null;
  // Beside "Topics" or "Brokers", a number of findings would be read as a number of topics or brokers.
  const total = page === 'checks' && number(worst.total);
  const tone = outage() && (page === 'brokers' || page === 'checks') ? 'error' : worst.tone;
  return h.span({role: 'img', 'aria-label': worst.text, title: worst.text}, badge(tone, total));
}

/** Shows the current problems in the header, on the tabs, in the title and on the page. */
function updateProblems() {
  const link = ([page, text]) =>
    h.a({href: `#/${page}`, 'aria-current': page === selected && 'page'}, text, tabBadge(page));
  render(nav, Object.entries(NAV).map(link));
  render(state, stateBadges());
  const related = document.querySelector('#problems');
  if (related) render(related, current.drawProblems());
  updateTitle();
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const overviewLink = () => h.a({href: '#/'}, t`overview`);

/** Opens the page that the address names. */
function openPage() {
  const [path, query] = location.hash.replace(/^#?\/?/, '').split('?');
  const [first, ...names] = path.split('/').map(decode);
  const name = ALIASES[first] ?? first;
  selected = {topic: 'topics', broker: 'brokers', impact: 'brokers'}[name] ?? name;
  current?.close();
  if (current) focusTarget ??= 'h1';
  current = new Page(name, names, new URLSearchParams(query));

  main.replaceChildren(h.p({class: 'muted', role: 'status'}, t`Loading…`));
  main.className = '';
  updateProblems();
  if (PAGES[name]) PAGES[name](current);
  else current.render(t`Page not found`, h.p(t`Go to the ${overviewLink()}.`));
  scrollTo(0, 0);
}

/** Text that changes every second, hidden from screen readers, which would read it every time. */
const silent = text => h.span({'aria-hidden': true}, text);

/** Shows a notice if the server is not ready or the data is outdated. */
function updateNotice() {
  document.body.classList.toggle('offline', !connection.live);
  updateTitle();
  const now = Date.now();
  const {status} = connection;
  if (!connection.live) {
    const age = silent(connection.since ? t` for ${duration(now - connection.since)}` : '');
    return render(
      notice,
      t`No data from the server${age}${connection.error}. The data is outdated. `,
      silent(connection.retryAt > now ? t`Retrying in ${duration(connection.retryAt - now + 999)}. ` : ''),
      button(t`Retry now`, connect),
    );
  }
  const {loading} = status;
  const progress =
    loading && (loading.total ? t`${number(loading.done)} of ${number(loading.total)}` : number(loading.done));
  const remaining = silent(t` for another ${duration(status.serviceWaitMs)}`);
  const texts = {
    starting: t`The server is starting.`,
    loading: loading && [t`Loading saved routes`, silent(t`: ${progress} topics`)],
    stopping: t`The server is stopping.`,
    ready: status.serviceWaitMs > 0 && t`Route queries are rejected${remaining} (needWaitForService).`,
  };
  const bar = loading?.total && h.progress({max: loading.total, value: loading.done, 'aria-label': t`Loading`});
  render(notice, texts[status.phase], bar);
}

function showTokenDialog(rejected) {
  if (document.querySelector('dialog')) return;
  const input = h.input({type: 'password', autocomplete: 'off', required: true});
  const onsubmit = event => {
    event.preventDefault();
    dialog.close();
    setToken(input.value);
    openPage();
  };
  const form = h.form(
    {onsubmit},
    h.h2({id: 'token'}, t`Token required`),
    h.p(t`Enter the value of this setting of the name server.`),
    rejected && h.p(t`Invalid token.`),
    h.label('adminToken ', input),
    h.button(t`Sign in`),
  );
  const dialog = h.dialog({'aria-labelledby': 'token', onclose: () => dialog.remove()}, form);
  document.body.append(dialog);
  dialog.showModal();
}

document.documentElement.lang = language.tag;
nav.setAttribute('aria-label', t`Pages`);
state.after(button(otherLanguage.name, switchLanguage, {id: 'language', lang: otherLanguage.tag}));
document.body.prepend(button(t`Skip to content`, () => main.focus(), {id: 'skip'}));
addEventListener('hashchange', openPage);
addEventListener('keydown', event => {
  if (event.key !== '/' || event.ctrlKey || event.metaKey || event.target.matches('input, select, textarea')) return;
  event.preventDefault();
  const search = 'input[type=search]';
  if (location.hash.startsWith('#/topics')) return main.querySelector(search)?.focus();
  focusTarget = search;
  location.hash = '#/topics';
});

let version = null;
stream.addEventListener('status', ({detail}) => {
  if (version && version !== detail.version) location.reload(); // a new server version has a new console
  version = detail.version;
  render(server, 'namesrv', h.span(' ', serverName()));
  updateNotice();
});
stream.addEventListener('connection', updateNotice);
stream.addEventListener('problems', updateProblems);
stream.addEventListener('token', ({detail}) => showTokenDialog(detail));
setInterval(() => connection.live || updateNotice(), 1000);

connect();
openPage();
