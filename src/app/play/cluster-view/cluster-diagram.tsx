import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Disclosure, getClusterSnapshot, type NodeOverview, projectOverview } from '#cluster-view';
import type { Session } from '#session';
import { lazyView } from '#ui';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { describeNode, describeUsers } from './cards.ts';
import './cluster-diagram.css';

const FailoverReplay = lazyView(async () => (await import('./failover-replay.tsx')).FailoverReplay);

/** A live diagram of the users, nodes and disks. It stands in for the cluster view while a level hides panels. */
export function ClusterDiagram(props: { readonly session: Session; readonly disclosure: Disclosure }) {
  const { t } = useTranslation('cluster-view');
  const world = useThrottledWorld(props.session);
  const { model, recovery } = getClusterSnapshot(world, props.disclosure);
  const [isReplaying, setReplaying] = useState(false);
  const failedAt = recovery?.kind === 'nodeFailure' ? (recovery.phases[0]?.startedAt ?? null) : null;
  const restoredAt = recovery?.phases.find(({ id }) => id === 'reconnect')?.endedAt ?? null;
  const host = model.nodes.find(({ id }) => model.groups.some((one) => one.isExchange && one.owner === id));
  const hasReturned = failedAt !== null && restoredAt !== null;
  const nodes = projectOverview(world, model);
  const users = describeUsers(model.users);
  const [evs] = nodes.flatMap(({ servers }) => servers);
  return (
    <figure className="cluster-diagram">
      {evs !== undefined && (
        <figcaption>
          {hasReturned
            ? t('diagram.returned', { node: host?.name ?? '' })
            : t('diagram.caption', { evs: evs.name })}
        </figcaption>
      )}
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
      {hasReturned && (
        <ActionButton className="diagram-replay" onPress={() => setReplaying(true)}>
          {t('diagram.watchAgain')}
        </ActionButton>
      )}
      {hasReturned && isReplaying && (
        <Suspense>
          <FailoverReplay {...props} from={failedAt} to={restoredAt} onClose={() => setReplaying(false)} />
        </Suspense>
      )}
    </figure>
  );
}

/** The cluster reports a group as online until it misses the owner, but the users know better. */
function getServerState(
  { condition }: NodeOverview['node'],
  { state, hasAffectedUsers }: NodeOverview['servers'][number],
) {
  if (condition !== null) return 'stopped';
  if (!hasAffectedUsers) return 'running';
  return state === 'Pending' ? 'starting' : 'stopped';
}

function DiagramNode({ node, isCabled, servers, status }: NodeOverview & { readonly status: string }) {
  const { t } = useTranslation('cluster-view');
  return (
    <li
      className="diagram-box"
      data-tone={node.condition === null ? 'good' : node.isSilent ? 'alarm' : 'idle'}
      data-cabled={isCabled}
    >
      <strong>{node.name}</strong>
      {servers.map((server) => {
        const state = getServerState(node, server);
        return (
          <span
            key={server.id}
            className="diagram-server"
            data-state={state}
            data-moved={server.cameFrom !== null}
          >
            {state === 'running' ? server.name : t(`diagram.server.${state}`, { evs: server.name })}
          </span>
        );
      })}
      {status !== '' && <span>{status}</span>}
      {!isCabled && <span className="u-hidden">{t('diagram.notCabled')}</span>}
    </li>
  );
}
