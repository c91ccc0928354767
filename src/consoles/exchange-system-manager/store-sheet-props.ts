import type { ExchangeVirtualServer, MessageStore, StorageGroup, World } from '#domain';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';

export interface StoreSheetProps extends ConsoleDialogProps {
  readonly evs: ExchangeVirtualServer;
  readonly group: StorageGroup;
  /** The store to edit, or null to create one. */
  readonly store: MessageStore | null;
  readonly storeKind: MessageStore['storeKind'];
  readonly world: World;
  readonly node: string;
  /** Called after a store is created. The store is not mounted yet. */
  readonly onCreated: (name: string) => void;
}
