// Collects the accessibility problems of the open page as strings in `problems`.
const CONTRAST_MIN = 4.5;
const problems = [];
const all = selector => [...document.querySelectorAll(selector)].filter(element => element.checkVisibility());
const excerpt = element => element.outerHTML.slice(0, 120);
const check = (condition, problem) => condition || problems.push(problem);

// ---- structure

check(document.documentElement.lang, 'no language');
check(all('h1').length === 1, `${all('h1').length} h1 elements`);
check(all('main').length === 1, 'not exactly one main element');
check(all('body > header').length === 1, 'not exactly one header');
check(all('nav[aria-label]').length === 1, 'not exactly one navigation with a label');
check(all('nav [aria-current=page]').length <= 1, 'several current pages');
let level = 0;
for (const heading of all('h1, h2, h3, h4')) {
  const headingLevel = Number(heading.tagName[1]);
  check(headingLevel <= level + 1, `skipped heading level after h${level}: ${excerpt(heading)}`);
  level = headingLevel;
}
const ids = [...document.querySelectorAll('[id]')].map(({id}) => id);
check(new Set(ids).size === ids.length, `duplicate ids: ${ids}`);

// ---- names

const byId = list =>
  (list ?? '')
    .split(/\s+/)
    .map(id => document.getElementById(id)?.textContent ?? '')
    .join(' ');
const nameOf = element =>
  [
    element.getAttribute('aria-label'),
    byId(element.getAttribute('aria-labelledby')),
    element.title,
    ...[...(element.labels ?? [])].map(label =>
      [...label.childNodes]
        .filter(node => !node.contains(element))
        .map(node => node.textContent)
        .join(''),
    ),
    element.matches('input, select, textarea, progress') ? '' : element.textContent,
  ]
    .join('')
    .trim();
for (const element of all(
  'a[href], button, input, select, textarea, progress, summary, dialog, [role=img], [role=region]',
)) {
  check(nameOf(element), `no accessible name: ${excerpt(element)}`);
}
for (const image of all('img')) check(image.hasAttribute('alt'), `no alt attribute: ${excerpt(image)}`);

// ---- contrast

function rgba(text) {
  const [r, g, b, a = 1] = text.match(/-?[\d.]+(e-?\d+)?/g).map(Number);
  return text.startsWith('color(srgb') ? [r * 255, g * 255, b * 255, a] : [r, g, b, a];
}

const blend = ([r, g, b, a], below) => [r, g, b].map((value, i) => value * a + below[i] * (1 - a));

/** Returns the background colour of an element, with its transparent layers blended. */
function background(element) {
  const layers = [];
  for (let node = element; node; node = node.parentElement)
    layers.unshift(rgba(getComputedStyle(node).backgroundColor));
  return layers.reduce((below, layer) => blend(layer, below), [255, 255, 255]);
}

function opacity(element) {
  let product = 1;
  for (let node = element; node; node = node.parentElement) product *= Number(getComputedStyle(node).opacity);
  return product;
}

function luminance(colour) {
  const [r, g, b] = colour
    .map(value => value / 255)
    .map(value => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(element) {
  const below = background(element);
  const [r, g, b, a] = rgba(getComputedStyle(element).color);
  const [dark, light] = [luminance(blend([r, g, b, a * opacity(element)], below)), luminance(below)].sort(
    (x, y) => x - y,
  );
  return (light + 0.05) / (dark + 0.05);
}

const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
const seen = new Set();
while (texts.nextNode()) {
  const element = texts.currentNode.parentElement;
  if (!texts.currentNode.data.trim() || seen.has(element) || !element.checkVisibility() || element.closest(':disabled'))
    continue;
  seen.add(element);
  check(contrast(element) >= CONTRAST_MIN, `contrast ${contrast(element).toFixed(2)} of ${excerpt(element)}`);
}
check(seen.size > 5, 'almost no text');
