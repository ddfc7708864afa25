// The frame of the console: navigation, the notice about outdated data, the token dialog and page changes.
import {connect, connection, needsToken, setToken, updates} from './api.js';
import {badge, button, duration, h, number, phrase, render} from './dom.js';
import {hasSwitched, language, otherLanguage, switchLanguage, t} from './language.js';
import {Page} from './page.js';
import {PAGES} from './pages.js';
import {outage, problems, skippedChecks, stateBadges, summaryText, totals, urgentProblems} from './problems.js';

const main = document.querySelector('#main');
const notice = document.querySelector('#notice');
const nav = document.querySelector('nav');
const server = document.querySelector('#server');
const state = document.querySelector('#state');

let current = null;
/** The selector of the element that gets the focus on the next page. */
let focusTarget = null;
/** The scroll position and the focus in which the user has left each entry of the history. */
const places = new Map();
let visit = null;

/** The name server's host and port. Through an SSH tunnel the address bar shows only localhost. */
const serverName = () =>
  `${connection.status?.host ?? location.hostname}${connection.status ? `:${connection.status.port}` : ''}`;

/** Returns the time and the error of data that is not current, or nothing if all data of the page is current. */
function outdated() {
  const source = current.outdatedSource;
  if (connection.live || needsToken()) return connection.live && source;
  if (!connection.error && !connection.since && !connection.paused) return null; // the first request is under way
  return {since: Math.min(connection.since, source?.since ?? Infinity), error: connection.error};
}

function updateTitle() {
  const heading = main.querySelector('h1')?.textContent ?? '';
  const reason = connection.paused ? t`Paused` : t`No data`;
  const summary = outage() ? t`Outage` : summaryText(problems(), skippedChecks());
  const parts = outdated() ? [reason] : [summary, heading];
  document.title = [...new Set(needsToken() ? [t`Token required`] : parts), serverName(), 'namesrv']
    .filter(Boolean)
    .join(' · ');
}

/** Shows the severity of the most severe problems of a page. */
function tabBadge(page) {
  const [worst] = totals(page === 'checks' ? (problems() ?? []) : urgentProblems(page));
  if (!worst) return null;
  // Beside "Topics" or "Brokers", a number of findings would be read as a number of topics or brokers.
  const total = page === 'checks' && number(worst.total);
  const tone = outage() && (page === 'brokers' || page === 'checks') ? 'error' : worst.tone;
  return h.span({role: 'img', 'aria-label': worst.text, title: worst.text}, badge(tone, total));
}

/** Shows the current problems in the header and on the tabs. */
function updateHeader() {
  const selected = PAGES[current.name]?.parent ?? current.name;
  const link = ([name, {tab}]) =>
    tab && h.a({href: `#/${name}`, 'aria-current': name === selected && 'page'}, tab, tabBadge(name));
  render(nav, Object.entries(PAGES).map(link));
  render(state, !needsToken() && stateBadges());
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const overviewLink = () => h.a({href: '#/'}, t`overview`);

const notFound = page => page.show({}, () => [t`Page not found`, h.p(t`Go to the ${overviewLink()}.`)]);

const tabLink = name => h.a({href: `#/${name}`}, PAGES[name].tab);

/** Remembers the place on the page that the user leaves, and returns the place at which the next page starts. */
function changePlace() {
  const href = main.contains(document.activeElement) && document.activeElement.getAttribute('href');
  places.set(visit, {scroll: scrollY, focus: href ? `a[href="${CSS.escape(href)}"]` : 'h1'});
  if (!history.state) history.replaceState(Math.random(), '');
  visit = history.state;
  const place = places.get(visit) ?? {focus: focusTarget ?? (current && 'h1')};
  focusTarget = null;
  return place;
}

/** Opens the page that the address names. */
function openPage() {
  const [path, query] = location.hash.replace(/^#?\/?/, '').split('?');
  const [name, ...names] = path.split('/').map(decode);
  const place = changePlace();
  current?.close();
  current = new Page(name, names, new URLSearchParams(query), place);
  const parent = PAGES[name]?.parent;
  if (parent) current.drawExit = () => h.p(t`Go to ${tabLink(parent)}.`);
  main.replaceChildren(h.p({class: 'muted', role: 'status'}, t`Loading…`));
  scrollTo(0, 0);
  updateHeader();
  (PAGES[name]?.open ?? notFound)(current);
}

/** Text that changes every second, hidden from screen readers, which would read it every time. */
const silent = text => h.span({'aria-hidden': true}, text);

function retryNow() {
  current.cancel();
  connect();
}

function outdatedNotice({since, error}) {
  const now = Date.now();
  const age = silent(since ? t` for ${duration(now - since)}` : '');
  const reason = error?.status ? t`: ${phrase(error.messagePhrase)} (${phrase(error.hintPhrase)})` : '';
  const waits = !connection.live && connection.retryAt > now;
  return [
    t`No data from the server${age}${reason}. The data is outdated. `,
    silent(waits ? t`Retrying in ${duration(connection.retryAt - now + 999)}. ` : ''),
    button(t`Retry now`, retryNow),
  ];
}

function phaseNotice({phase, loading, serviceWaitMs}) {
  const progress =
    loading && (loading.total ? t`${number(loading.done)} of ${number(loading.total)}` : number(loading.done));
  const remaining = silent(t` for another ${duration(serviceWaitMs)}`);
  const texts = {
    starting: t`The server is starting.`,
    loading: loading && [t`Loading saved routes`, silent(t`: ${progress} topics`)],
    stopping: t`The server is stopping.`,
    ready: serviceWaitMs > 0 && t`Route queries are rejected${remaining} (needWaitForService).`,
  };
  const bar = loading?.total && h.progress({max: loading.total, value: loading.done, 'aria-label': t`Loading`});
  return [texts[phase], bar];
}

/** Greys out the page if its data is outdated, and shows a notice then and while the server is not ready. */
function updateNotice() {
  const failure = outdated();
  main.classList.toggle('outdated', Boolean(failure) || needsToken());
  updateTitle();
  if (needsToken())
    render(
      notice,
      button(t`Sign in`, () => showTokenDialog(false)),
    );
  else render(notice, connection.live && phaseNotice(connection.status), failure && [' ', outdatedNotice(failure)]);
}

function showTokenDialog(rejected) {
  if (document.querySelector('dialog')) return;
  const input = h.input({type: 'password', autocomplete: 'off', required: true, 'aria-invalid': rejected && 'true'});
  const onsubmit = event => {
    event.preventDefault();
    dialog.close();
    dialog.remove(); // the event close comes later than a quick rejection of the token
    setToken(input.value);
    openPage();
  };
  const setting = connection.error.hintPhrase.values[0].text;
  const form = h.form(
    {onsubmit},
    h.h2({id: 'token'}, t`Token required`),
    h.p(
      setting === 'adminTokenFile'
        ? t`Enter the content of the file that this setting of the name server names.`
        : t`Enter the value of this setting of the name server.`,
    ),
    rejected && h.p({role: 'alert'}, badge('error', t`Invalid token.`)),
    h.label(setting, ' ', input),
    h.button(t`Sign in`),
  );
  const dialog = h.dialog({'aria-labelledby': 'token', onclose: () => dialog.remove()}, form);
  document.body.append(dialog);
  dialog.showModal();
}

history.scrollRestoration = 'manual';
document.documentElement.lang = language.tag;
nav.setAttribute('aria-label', t`Pages`);
state.after(button(otherLanguage.name, switchLanguage, {id: 'language', lang: otherLanguage.tag}));
if (hasSwitched) document.querySelector('#language').focus();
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
updates.addEventListener('status', ({detail}) => {
  if (version && version !== detail.version) location.reload(); // a new server version has a new console
  version = detail.version;
  render(server, 'namesrv', h.span(' ', serverName()));
  current.poll();
  updateNotice();
});
updates.addEventListener('connection', () => {
  current.cancel(); // a request from before the loss of the connection may never end
  current.drawSoon();
  updateHeader();
  updateNotice();
});
updates.addEventListener('problems', () => {
  current.poll();
  current.drawSoon();
  updateHeader();
});
updates.addEventListener('drawn', updateNotice);
updates.addEventListener('token', ({detail}) => showTokenDialog(detail));
document.addEventListener('visibilitychange', updateNotice);
setInterval(updateNotice, 1000);

openPage();
connect();
