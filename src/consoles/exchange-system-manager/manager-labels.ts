import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { MailProtocol } from '#domain';
import type { DismountReason, EvsMonitoringStatus, MonitoredService } from '#domain/selectors';
import type { TreeLocation } from './tree-location.ts';

/** Label formatters shared by the tree, the list and the dialogs. */
export interface ManagerFormatters {
  readonly place: (place: TreeLocation) => string;
  readonly serverState: (state: EvsMonitoringStatus['state']) => string;
  readonly storeState: (problem: DismountReason | null) => string;
  readonly service: (service: MonitoredService) => string;
  readonly protocol: (protocol: MailProtocol) => string;
  readonly member: (kind: 'master' | 'member') => string;
}

type Translate = TFunction<'consoles-esm'>;

export function createManagerFormatters(t: Translate): ManagerFormatters {
  const named: Partial<Record<TreeLocation['kind'], (place: TreeLocation) => string>> = {
    adminGroup: ({ adminGroup }) => adminGroup,
    server: ({ server }) => server,
    protocolFolder: ({ protocol }) => t(`protocol.${protocol}`),
    protocol: ({ protocol }) => t(`protocolServer.${protocol}`),
    storageGroup: ({ storageGroup }) => storageGroup,
    store: ({ store }) => store,
    routingGroup: ({ routingGroup }) => routingGroup,
    member: ({ server }) => server,
    connector: ({ routingGroup }) => t('roles.connector', { routingGroup }),
  };
  return {
    place: (place) => named[place.kind]?.(place) ?? t(`place.${place.kind as FixedLabelKind}`),
    serverState: (state) => t(`serverState.${state}`),
    storeState: (problem) => t(`storeState.${toVisibleStoreState(problem)}`),
    service: (service) => t(`service.${service}`),
    protocol: (protocol) => t(`protocol.${protocol}`),
    member: (kind) => t(`roles.${kind}`),
  };
}

/** The console shows that a store is dismounted, but not why. The cause appears when you try to mount it. */
function toVisibleStoreState(problem: DismountReason | null) {
  if (problem === null) return 'mounted';
  return problem === 'serverDown' || problem === 'moving' ? problem : 'dismounted';
}

type FixedLabelKind = Exclude<
  TreeLocation['kind'],
  | 'adminGroup'
  | 'server'
  | 'protocolFolder'
  | 'protocol'
  | 'storageGroup'
  | 'store'
  | 'routingGroup'
  | 'member'
  | 'connector'
>;

/** Returns the label formatters for the current language. */
export function useManagerFormatters(): ManagerFormatters {
  const { t } = useTranslation('consoles-esm');
  return createManagerFormatters(t);
}
