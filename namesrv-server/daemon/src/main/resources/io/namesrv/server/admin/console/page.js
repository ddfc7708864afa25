// One visit to a page: its data, its query and its lists. A page only names its sources and draws their results, so all
// pages are kept current, report failures and page through lists in the same way.
import {connection, dispatch, needsToken} from './api.js';
import {brokerLink, button, escaped, h, number, phrase, render} from './dom.js';
import {t, textOf} from './language.js';
import {problemLines, urgentProblems} from './problems.js';
import {Source} from './source.js';

export const PAGE_SIZE = 100;
/** Several sources often load together, and then need only one drawing. */
const DRAW_DELAY_MILLIS = 20;

const main = document.querySelector('#main');

function errorHeading({status}) {
  if (status === 404) return t`Not found`;
  return status < 500 ? t`Request rejected` : t`Page not available`;
}

/** For an unknown broker, the hint suggests a similar name, or else an endpoint that the link to the list replaces. */
function errorHint({code, hintPhrase}) {
  if (code !== 'broker_not_found') return h.p(phrase(hintPhrase));
  return hintPhrase.values.length > 0 && h.p(t`Did you mean ${brokerLink(hintPhrase.values[0].text)}?`);
}

export class Page {
  #sources = {};
  #view = () => [];
  #controls = () => null;
  #timer = 0;
  #arrival;

  /** Draws the problems below the heading. By default, these are the reason for the badge of the page's tab. */
  drawProblems = () => problemLines(urgentProblems(this.name));

  /** Returns the heading and the text of the page if a request has failed. */
  drawError = error => [errorHeading(error), h.p(phrase(error.messagePhrase))];

  /** Draws a link to another page below an error. */
  drawExit = () => null;

  /** `arrival` has the selector of the element to `focus`, and the position to `scroll` to. */
  constructor(name, names, query, arrival) {
    this.name = name;
    this.names = names;
    this.query = query;
    this.#arrival = arrival;
  }

  /**
   * Draws the page, and again whenever a source has loaded. `sources` has a path function or the options of a Source
   * for each name. `view` gets their results by name, and returns the heading and the content. If a request is rejected,
   * the page shows its error, and the `controls` that can correct it.
   */
  show(sources, view, controls = () => null) {
    const entries = Object.entries(sources).map(([name, options]) => [
      name,
      new Source(options, () => this.drawSoon()),
    ]);
    this.#sources = Object.fromEntries(entries);
    this.#view = view;
    this.#controls = controls;
    this.poll();
    this.#draw();
  }

  get #all() {
    return Object.values(this.#sources);
  }

  /** Returns the source with the oldest outdated data, if there is one. */
  get outdatedSource() {
    return this.#all.filter(source => source.isOutdated).sort((a, b) => a.since - b.since)[0];
  }

  poll() {
    if (connection.live) for (const source of this.#all) source.poll();
  }

  /** Ends all requests, so that the next poll repeats them. */
  cancel() {
    for (const source of this.#all) source.cancel();
  }

  close() {
    this.cancel();
    clearTimeout(this.#timer);
  }

  drawSoon() {
    this.#timer ||= setTimeout(() => this.#draw(), DRAW_DELAY_MILLIS);
  }

  #draw() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    const hasContent = this.#all.some(source => source.data);
    const error = this.#all.find(source => source.isRejected || (!hasContent && source.error?.status >= 500))?.error;
    if (error) {
      this.#render(...this.drawError(error), this.#controls(), errorHint(error), this.drawExit());
    } else if (connection.status && this.#all.every(source => source.isReady)) {
      const results = Object.entries(this.#sources).map(([name, {data}]) => [name, data]);
      this.#render(...this.#view(Object.fromEntries(results)));
    } else if (needsToken()) {
      this.#render(t`Token required`, h.p(t`Sign in to see this page.`));
    }
    dispatch('drawn');
  }

  #render(heading, ...content) {
    const {activeElement} = document; // loses the focus when it is moved
    const related = h.div({id: 'problems', 'data-key': 'problems'}, this.drawProblems());
    render(main, h.h1({tabindex: -1, 'aria-live': 'polite'}, heading), related, ...content);
    const {focus, scroll, reveal} = this.#arrival;
    let target = focus ? main.querySelector(focus) : activeElement;
    if (!target?.isConnected) target = main.firstChild;
    if (target !== document.activeElement) target.focus({preventScroll: true});
    if (scroll) scrollTo(0, scroll);
    if (reveal) target.scrollIntoView({block: 'nearest'});
    // The place to return to can be in a part of the page that has not loaded yet.
    if (!scroll || this.#all.every(source => source.hasResponded)) this.#arrival = {};
  }

  /** Changes the query in the address bar, so that the address can be shared, and updates the page. */
  setQuery(changes) {
    for (const [name, value] of Object.entries(changes)) {
      if (value) this.query.set(name, value);
      else this.query.delete(name);
    }
    const query = this.query.toString();
    this.poll();
    this.#draw();
    // This call is last because browsers limit its rate.
    history.replaceState(history.state, '', location.hash.split('?')[0] + (query && `?${query}`));
  }

  param(name) {
    return this.query.get(name) ?? '';
  }

  /** Returns the named query parameters, without empty ones. */
  params(...names) {
    return Object.fromEntries(names.filter(name => this.param(name)).map(name => [name, this.param(name)]));
  }

  /** Returns the position of the first item of a list. `name` is the query parameter that stores it. */
  from(name = 'from') {
    return Math.min(Math.max(0, Math.trunc(this.param(name)) || 0), 2 ** 30);
  }

  /** Returns the query for the shown part of a list that the server pages. */
  listQuery(params = {}, name = 'from') {
    return new URLSearchParams({limit: PAGE_SIZE, cursor: this.from(name), ...params});
  }

  /** Draws the shown part of a list whose items are all loaded, and its pager. */
  paged(items, draw, {name = 'from', size = PAGE_SIZE, ...options} = {}) {
    const from = this.from(name);
    return this.withPager(draw(items.slice(from, from + size)), items.length, {name, size, ...options});
  }

  /**
   * Adds buttons that move through a list above and below its shown part, unless all items fit on one page. The buttons
   * also set the parameters in `fixed`, which the first page does not have.
   */
  withPager(shown, total, {name = 'from', size = PAGE_SIZE, fixed = {}} = {}) {
    const from = this.from(name);
    const last = Math.max(0, Math.ceil(total / size) - 1) * size;
    if (from > 0 && from >= total) queueMicrotask(() => this.setQuery({[name]: last})); // the list has shrunk
    if (total <= size && from === 0) return shown;
    const key = `pages-${name}`;
    const move = (text, to, enabled) => {
      const onclick = () => {
        // The user continues at the first item of the new page, so the focus goes to the button above the list.
        this.#arrival = {focus: `[data-key="${CSS.escape(key)}"] [data-key="${text}"]`, reveal: true};
        const kept = Object.entries(fixed).map(([parameter, value]) => [parameter, to > 0 && value]);
        this.setQuery({...Object.fromEntries(kept), [name]: to});
      };
      // A disabled button would lose the focus.
      return button(text, enabled && onclick, {'data-key': text, 'aria-disabled': !enabled && 'true'});
    };
    const hasNext = from + size < total;
    const range = t`${number(from + 1)} to ${number(Math.min(total, from + size))} of ${number(total)}`;
    const pager = isAbove =>
      h.p(
        {class: 'pages', 'data-key': isAbove ? key : `below-${key}`},
        move(t`First`, 0, from > 0),
        move(t`Previous`, Math.max(0, from - size), from > 0),
        h.span({role: isAbove && 'status'}, range),
        move(t`Next`, from + size, hasNext),
        move(t`Last`, last, hasNext),
      );
    return [pager(true), shown, pager(false)];
  }

  /** A list that sets a query parameter. */
  select(label, name, options) {
    const option = ([value, text]) => h.option({'data-key': value, value, selected: value === this.param(name)}, text);
    const onchange = event => this.setQuery({[name]: event.target.value, from: ''});
    return h.label(`${label} `, h.select({onchange}, Object.entries(options).map(option)));
  }

  /** Shows the broker group to which a link has limited the list, with a button that ends this limit. */
  brokerFilter() {
    const broker = this.param('broker');
    const clear = button(t`All brokers`, () => this.setQuery({broker: '', from: ''}));
    return broker && h.span(t`Broker`, ' ', brokerLink(broker), ' ', clear);
  }

  /** The search field, followed by other filters. */
  filters(...others) {
    const oninput = event => this.setQuery({q: event.target.value, from: ''});
    const search = h.label(t`Filter `, h.input({type: 'search', value: this.param('q'), oninput}));
    return h.form({class: 'filters', role: 'search', onsubmit: event => event.preventDefault()}, search, others);
  }

  /** Returns the items whose texts contain all words of the search field. `textsOf` can also return elements. */
  matching(items, textsOf) {
    const query = searchable(this.param('q'));
    if (!query) return items;
    const words = query.split(/\s+/);
    return items.filter(item => {
      const texts = textsOf(item).map(part => searchable(textOf(part)));
      return words.every(word => texts.some(text => text.includes(word)));
    });
  }
}

/** A page shows invisible characters as escapes, and a Chinese input method types full-width punctuation. */
const searchable = text => escaped(text).normalize('NFKC').trim().toLowerCase();
