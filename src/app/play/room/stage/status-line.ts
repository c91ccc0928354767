import type { ClusterViewModel } from '#cluster-view';
import { t } from '#i18n';
import type { WallTone } from '#rack/model';
import { getGroupTone, hostTones, stateTones } from '../../cluster-view/tones.ts';

export interface StatusItem {
  readonly tone: WallTone;
  readonly text: string;
}

const MAX_ITEMS = 2;

const describeObject = (name: string, state: string): string =>
  t('cluster-view:line.object', { name, state });

function listProblems({ nodes, groups, nlb }: ClusterViewModel): readonly StatusItem[] {
  const members = nodes.flatMap(({ name, state, isSilent }): StatusItem[] => {
    if (state === 'NotMember') return [];
    return isSilent
      ? [{ tone: 'alarm', text: t('cluster-view:line.silent', { name }) }]
      : [{ tone: stateTones[state], text: describeObject(name, t(`cluster-view:state.${state}`)) }];
  });
  const services = groups
    .filter(({ isEmpty }) => !isEmpty)
    .toSorted((a, b) => Number(b.hasUsers) - Number(a.hasUsers))
    .map(
      ({ name, state, hasAffectedUsers }): StatusItem =>
        state === 'Online' && hasAffectedUsers
          ? { tone: 'warning', text: t('cluster-view:line.affected', { name }) }
          : { tone: stateTones[state], text: describeObject(name, t(`cluster-view:state.${state}`)) },
    );
  const hosts = (nlb?.hosts ?? []).map(({ name, status }) => ({
    tone: hostTones[status],
    text: describeObject(name, t(`cluster-view:nlb.status.${status}`)),
  }));
  return [...members, ...services, ...hosts].filter(({ tone }) => tone !== 'good');
}

function listRunningServices({ nodes, groups, nlb }: ClusterViewModel): readonly StatusItem[] {
  const servers = groups.flatMap((group) => {
    const owner = nodes.find(({ id }) => id === group.owner);
    const isRunning = group.hasUsers && owner !== undefined && getGroupTone(group, owner) === 'good';
    return isRunning ? t('cluster-view:line.online', { group: group.name, node: owner.name }) : [];
  });
  const texts =
    servers.length > MAX_ITEMS && !groups.some(({ hasAffectedUsers }) => hasAffectedUsers)
      ? [t('cluster-view:line.allOnline', { total: servers.length })]
      : servers;
  const members = nodes.filter(({ state }) => state !== 'NotMember');
  const up = members.filter(({ state, isSilent }) => state === 'Up' && !isSilent).length;
  if (texts.length === 0 && up > 0 && up === members.length)
    texts.push(t('cluster-view:status.nodesUp', { up, count: up }));
  if (
    texts.length === 0 &&
    nlb?.phase === 'converged' &&
    nlb.hosts.some(({ status }) => status === 'converged')
  )
    texts.push(describeObject(nlb.name, t('cluster-view:nlb.phase.converged')));
  return texts.map((text) => ({ tone: 'good', text }));
}

/** Summarizes the cluster view in one line, starting with anything that is not running. */
export function listStatusItems(model: ClusterViewModel): readonly StatusItem[] {
  if (model.status === 'notResponding')
    return [
      {
        tone: 'alarm',
        text: describeObject(
          model.name ?? t('cluster-view:layout.cluster'),
          t('cluster-view:status.notResponding'),
        ),
      },
    ];
  const problems = listProblems(model);
  const more = problems.length - MAX_ITEMS;
  const items = [...problems, ...listRunningServices(model)].slice(0, MAX_ITEMS);
  return more > 0 ? [...items, { tone: 'idle', text: t('cluster-view:line.more', { more }) }] : items;
}
