import type { NodeId, World } from '#domain';
import {
  findWitnessResource,
  getGenerationRules,
  listServices,
  quorumResource,
  rows,
} from '#domain/selectors';
import { type Html, html, table } from './html.ts';
import type { Wording } from './wording.ts';

/** States the products, the quorum, and where each service runs. */
export function renderSummary(world: World, { translate, formatNumber }: Wording): Html {
  const say = (key: string, values = {}) => translate(`report:cluster.${key}`, values);
  const nameAll = (ids: readonly NodeId[]) => ids.map((id) => world.entities.node[id]?.name).join(', ');
  const exchange = rows(world, 'node').find((node) => node.exchange !== null)?.exchange;
  const witness = world.cluster?.dynamicQuorum?.witness;
  const products = [
    getGenerationRules(world).productName,
    exchange &&
      `Exchange Server ${exchange.version ?? 2003}${exchange.servicePack ? ` SP${exchange.servicePack}` : ''}`,
    world.directory.domain,
  ];
  const quorum = (findWitnessResource(world) ?? quorumResource(world))?.name ?? say('noWitness');
  const services = listServices(world).flatMap(({ name, users, group: id }) => {
    const group = world.entities.group[id];
    return group ? [[name, formatNumber(users), nameAll([group.owner]), nameAll(group.preferredOwners)]] : [];
  });
  return html`<p>${products.filter(Boolean).join(', ')}</p>
${world.cluster && html`<p>${say('quorum', { quorum: witness?.kind === 'share' ? `${quorum} (${witness.path})` : quorum })}</p>`}
${
  services.length > 0 &&
  table(
    ['service', 'users', 'host', 'preferred'].map((key) => say(key)),
    services,
  )
}
<p>${say('assumed')}</p>`;
}
