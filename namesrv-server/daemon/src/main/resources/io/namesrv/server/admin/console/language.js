// Selects the language and translates texts. The user's choice takes precedence over the languages of the browser.
import {CHINESE} from './chinese.js';
import {CHINESE_API} from './chinese-api.js';
import {CHINESE_DETAILS} from './chinese-details.js';
import {CHINESE_DIAGNOSES} from './chinese-diagnoses.js';
import {CHINESE_SETTINGS} from './chinese-settings.js';
import {store, stored} from './storage.js';

const LANGUAGES = [
  {tag: 'en', name: 'English', texts: {}, details: {}},
  {
    tag: 'zh-CN',
    name: '中文',
    texts: {...CHINESE, ...CHINESE_API, ...CHINESE_DIAGNOSES, ...CHINESE_SETTINGS},
    details: CHINESE_DETAILS,
  },
];

const withoutRegion = tag => tag?.split('-')[0];
const supported = wanted => LANGUAGES.find(({tag}) => withoutRegion(tag) === withoutRegion(wanted));

/** The address has the choice if the browser cannot store it. */
const inAddress = new URLSearchParams(location.search).get('language');

export const language = [inAddress, stored('localStorage', 'language'), ...navigator.languages, 'en']
  .map(supported)
  .find(Boolean);
export const otherLanguage = LANGUAGES.find(other => other !== language);

/** Whether a change of the language has loaded this document. */
export const hasSwitched = stored('sessionStorage', 'switched') === 'true';
store('sessionStorage', 'switched', 'false');

export function switchLanguage() {
  store('sessionStorage', 'switched', 'true');
  if (store('localStorage', 'language', otherLanguage.tag) && !inAddress) location.reload();
  else location.search = `?language=${otherLanguage.tag}`;
}

function joined(nested) {
  const parts = nested.flat(Infinity);
  return parts.some(part => part instanceof Node) ? parts : parts.join('');
}

const filled = (text, values) => joined(text.split(/\{(\d)\}/).map((part, i) => (i % 2 ? values[part] : part)));

/** Returns the translation of a text with its values inserted, or undefined if there is none. */
export const translate = (key, ...values) => language.texts[key] && filled(language.texts[key], values);

const matcher = key => new RegExp(`^${key.replace(/[.()]/g, '\\$&').replaceAll('{}', '(.+?)')}$`);

/** The longest key is the most specific one, so it is tried first. */
const DETAILS = Object.entries(language.details)
  .filter(([key]) => !/^\{\} [a-z/ ]+s$/.test(key)) // a number with its noun
  .sort(([a], [b]) => b.length - a.length)
  .map(([key, text]) => [matcher(key), text]);

/** A filter translates thousands of events, which have few distinct texts. */
const translatedDetails = new Map();
const TRANSLATED_DETAILS_MAX = 20_000;

/** Translates a plain text of the API, such as the details of an event. An unknown text stays as it is. */
export function detail(text) {
  if (translatedDetails.size > TRANSLATED_DETAILS_MAX) translatedDetails.clear();
  if (!translatedDetails.has(text)) translatedDetails.set(text, translateDetail(text));
  return translatedDetails.get(text);
}

function translateDetail(text) {
  const [, total, noun] = text.match(/^(\d+) ([a-z/ ]+?)s?$/) ?? [];
  const counted = total && (language.details[`{} ${noun}s`] ?? language.texts[`{} ${noun}s`]);
  if (counted) return filled(counted, [total]);
  // The key of a nested text can also match the whole text, but then leaves English in a value.
  let partial = null;
  for (const [pattern, translation] of DETAILS) {
    const values = text.match(pattern)?.slice(1);
    if (!values) continue;
    const result = filled(translation, values.map(clause));
    if (values.every(value => isLiteral(value) || detail(value) !== value)) return result;
    partial ??= result;
  }
  return partial ?? text;
}

/** A single word can be a name, and a quoted text is a stored value. */
const isLiteral = text => !text.includes(' ') || text.startsWith('"');

/** Translates a value within a text. */
export const clause = text => (isLiteral(text) ? text : detail(text));

/** The template tag for visible texts. Returns a string, or a list of children if a value is an element. */
export const t = (strings, ...values) =>
  translate(strings.join('{}'), ...values) ?? joined(strings.flatMap((text, i) => [text, values[i] ?? '']));
