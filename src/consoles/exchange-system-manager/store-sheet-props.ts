import type { ExchangeVirtualServer, MessageStore, StorageGroup, World } from '#domain';
import type { CommandRunner } from '../shared/use-commands.tsx';

export interface StoreSheetProps {
  readonly evs: ExchangeVirtualServer;
  readonly group: StorageGroup;
  /** The store to edit, or null to create one. */
  readonly store: MessageStore | null;
  readonly storeKind: MessageStore['storeKind'];
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
  /** Called after a store is created. The store is not mounted yet. */
  readonly onCreated: (name: string) => void;
  readonly onClose: () => void;
}
