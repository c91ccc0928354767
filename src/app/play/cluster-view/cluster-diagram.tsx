import { useTranslation } from 'react-i18next';
import { type Disclosure, getClusterSnapshot, type NodeOverview, projectOverview } from '#cluster-view';
import type { Session } from '#session';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { describeNode, describeUsers } from './cards.ts';
import './cluster-diagram.css';

/** A live diagram of the users, nodes and disks. It stands in for the cluster view until that is introduced. */
export function ClusterDiagram(props: { readonly session: Session; readonly disclosure: Disclosure }) {
  const { t } = useTranslation('cluster-view');
  const world = useThrottledWorld(props.session);
  const { model } = getClusterSnapshot(world, props.disclosure);
  const nodes = projectOverview(world, model);
  const users = describeUsers(model.users);
  const [evs] = nodes.flatMap(({ servers }) => servers);
  return (
    <figure className="cluster-diagram">
      {evs !== undefined && <figcaption>{t('diagram.caption', { evs: evs.name })}</figcaption>}
      <div className="diagram-layers">
        <p className="diagram-box" data-tone={users.tone}>
          {users.title}
        </p>
        <ul className="diagram-nodes">
          {nodes.map((overview) => (
            <DiagramNode
              key={overview.node.id}
              {...overview}
              status={describeNode(model, overview.node).detail}
            />
          ))}
        </ul>
        {model.disks.length > 0 && <p className="diagram-box diagram-disks">{t('diagram.disks')}</p>}
      </div>
    </figure>
  );
}

function DiagramNode({ node, isCabled, servers, status }: NodeOverview & { readonly status: string }) {
  const { t } = useTranslation('cluster-view');
  return (
    <li className="diagram-box" data-tone={node.condition === null ? 'good' : 'idle'} data-cabled={isCabled}>
      <strong>{node.name}</strong>
      {servers.map(({ id, name }) => (
        <span key={id} className="diagram-server">
          {name}
        </span>
      ))}
      {status !== '' && <span>{status}</span>}
      {!isCabled && <span className="u-hidden">{t('diagram.notCabled')}</span>}
    </li>
  );
}
