// Draws the results of a search that the list of topics lacks, so that each name leads to its page or its explanation.
import {brokerLink, clientLink, h, hint, nameList, nameText, number, topicLink, url, withSize} from './dom.js';
import {t} from './language.js';
import {sendState} from './sends.js';

const topicWithState = (topic, {topicStates}) => [topicLink(topic), ' ', sendState({state: topicStates[topic]})];

/** The heading of each kind of result, and the function that draws one of its names. */
const KINDS = {
  topicsWithoutRoute: [t`Topics without a route`, topicWithState],
  brokers: [t`Brokers`, broker => brokerLink(broker)],
  clusters: [t`Clusters`, cluster => h.a({href: url('brokers', {cluster})}, nameText(cluster))],
  closedClients: [t`Closed connections`, clientLink],
};

const ADDRESS = /^(\d{1,3}(\.\d{1,3}){3}(:\d{1,5})?|\[[\da-f:.]+\](:\d{1,5})?|([\da-f]*:){2}[\da-f:.]*)$/i;

/** The source of the results for the search field of a page. `params` returns further parameters of the request. */
export const searchSource = (page, params = () => ({})) => ({
  path: () => (page.param('q').trim() ? `search?${new URLSearchParams({...page.params('q'), ...params()})}` : null),
  seconds: 4,
  optional: true,
});

function section(kind, matches) {
  const [heading, link] = KINDS[kind];
  const {items, total} = matches[kind];
  return (
    total > 0 &&
    h.section(
      {'data-key': kind},
      h.h2(withSize(heading, total)),
      nameList(items, name => link(name, matches)),
      total > items.length && hint(t`Only the first ${number(items.length)} are shown. Type more of the name.`),
    )
  );
}

export const topicsWithoutRoute = matches => matches && section('topicsWithoutRoute', matches);

const clientTopics = address => t`Topics of the client ${clientLink(address)}`;

/** Leads to the clients that have no open connection to this server. The page of an address also queries the peers. */
export function otherClients(page, matches) {
  const text = page.param('q').trim();
  return [
    ADDRESS.test(text) && h.p({'data-key': 'client'}, clientTopics(text)),
    matches && section('closedClients', matches),
  ];
}

/** Draws the matches. The explanation of a topic is offered for any name, because it also finds similar ones. */
export function otherMatches(page, matches) {
  const name = page.param('q').trim();
  if (!name) return null;
  return [
    h.p({'data-key': 'explain'}, ADDRESS.test(name) ? clientTopics(name) : t`Explain the topic ${topicLink(name)}`),
    matches && ['topicsWithoutRoute', 'brokers', 'clusters'].map(kind => section(kind, matches)),
  ];
}
