import type { AnnouncedChange, ChangeKind, Command, World } from '#domain';
import { findClusterServiceAccount, rows } from '#domain/selectors';
import {
  issue,
  listHostedEvss,
  type Procedure,
  restartEveryNode,
  rollOutServicePack,
} from '../repairs/procedure.ts';

/** The administrator's part of each announced change. */
export const changeProcedures: Readonly<
  Record<ChangeKind, (world: World, change: AnnouncedChange) => Procedure>
> = {
  windowsUpdates: restartEveryNode,
  servicePack: rollOutServicePack,
  powerWork: (world) => issue(world),
  firmware: (world) =>
    issue(world, ...rows(world, 'evs').map(({ name }): Command => ({ type: 'offlineGroup', group: name }))),
  newPassword: (world, { target }) =>
    issue(world, {
      type: 'changeServicePassword',
      oldPassword: findClusterServiceAccount(world)?.password ?? '',
      password: `${target}-2007`,
    }),
};

/** With several virtual servers, returns each one to its own node, which frees the standby nodes. */
export function* failBack(world: World): Procedure {
  const groups = rows(world, 'evs').flatMap(({ group }) => world.entities.group[group] ?? []);
  const moves = groups.flatMap(({ name, preferredOwners: [home = 'node:'] }): readonly Command[] => {
    const to = world.entities.node[home]?.name;
    return to === undefined || listHostedEvss(world, to).length > 0
      ? []
      : [{ type: 'moveGroup', group: name, to }];
  });
  return yield* issue(world, ...(groups.length > 1 ? moves : []));
}
