import type { ExchangeVirtualServer, Group, World } from '#domain';
import {
  DEFAULT_BACKUP_TIME,
  findEvsInGroup,
  getStoreState,
  isRecoveryGroup,
  listAllStores,
  rows,
} from '#domain/selectors';
import { t } from '#i18n';
import { getChartLabels } from './chart-activity.ts';
import { fact, type InspectionContext, type InspectorRow } from './inspection.ts';

/** Lists a server's stores. One in the recovery storage group has the same name as its original. */
const listNamedStores = (evs: ExchangeVirtualServer) =>
  listAllStores(evs).map(({ group, store }) => ({
    store,
    name: isRecoveryGroup(evs, group) ? `${group.name}\\${store.name}` : store.name,
  }));

/** Returns the name of the store that a statechart belongs to, or undefined for any other statechart. */
export const findStoreName = (world: World, chart: string): string | undefined =>
  rows(world, 'evs')
    .flatMap(listNamedStores)
    .find(({ store }) => store.id === chart)?.name;

/** Lists the statecharts of the stores on a group's Exchange Virtual Server, if it has one. */
export function listStoreCharts(world: World, group: Group | undefined): readonly string[] {
  const evs = group && findEvsInGroup(world, group);
  return evs === undefined ? [] : listAllStores(evs).map(({ store }) => store.id);
}

/** Returns the backup policy of a group's Exchange Virtual Server and the state of each of its stores. */
export function describeStores(
  { world, shows }: InspectionContext,
  group: Group | undefined,
): readonly InspectorRow[] {
  const evs = group && findEvsInGroup(world, group);
  if (evs === undefined || !shows.internals) return [];
  const labels = getChartLabels('store');
  const stores = listNamedStores(evs).map(({ store, name }): InspectorRow => {
    const state = getStoreState(world, store).replace('.idle', '');
    return {
      id: store.id,
      label: name,
      value: labels.statePath(state),
      tone: state === 'mounted' ? 'good' : 'warning',
    };
  });
  return [
    ...stores,
    fact('backupPolicy', t(`inspector:backupPolicy.${evs.backupPolicy}`, { time: DEFAULT_BACKUP_TIME })),
  ];
}
