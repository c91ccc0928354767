import type { ReactNode } from 'react';
import {
  findEvsByName,
  findFrontEnd,
  findStorageGroupByName,
  findStoreByName,
  isRecoveryGroup,
} from '#domain/selectors';
import { AddToRecoveryDialog } from './add-to-recovery-dialog.tsx';
import { FrontEndSheet } from './front-end-sheet.tsx';
import type { ManagerDialogProps } from './manager-dialog-props.ts';
import { MergeWizard } from './merge-wizard.tsx';
import { MoveMailboxWizard } from './move-wizard.tsx';
import { ProtocolSheet } from './protocol-sheet.tsx';
import { RecoveryGroupSheet } from './recovery-group-sheet.tsx';
import { TransferRoleSheet, transferableRoles } from './role-sheet.tsx';
import { ServerSheet } from './server-sheet.tsx';
import { StorageGroupSheet } from './storage-group-sheet.tsx';
import { StoreConfirmationBox } from './store-confirmation-box.tsx';
import { StoreSheet } from './store-sheet.tsx';

const confirmationKinds = ['mountNow', 'mountEmpty', 'dismount', 'delete'] as const;

/** Renders the open dialog, or nothing if its target no longer exists. */
export function ManagerDialog(props: ManagerDialogProps): ReactNode {
  const { dialog, world, node, commands, open, onClose } = props;
  const { kind, place } = dialog;
  const common = { world, node, commands, onClose };
  const role = transferableRoles.find((one) => one === kind);
  if (role !== undefined) return <TransferRoleSheet {...common} kind={role} place={place} />;
  const frontEnd = findFrontEnd(world, place.server);
  if (frontEnd !== undefined) return <FrontEndSheet {...common} frontEnd={frontEnd} />;
  const evs = findEvsByName(world, place.server);
  if (evs === undefined) return null;
  const group = findStorageGroupByName(evs, place.storageGroup) ?? null;
  if (kind === 'server') return <ServerSheet {...common} evs={evs} />;
  if (kind === 'protocol') return <ProtocolSheet {...common} evs={evs} protocol={place.protocol} />;
  if (kind === 'newGroup') return <StorageGroupSheet {...common} evs={evs} group={null} />;
  if (kind === 'newRecoveryGroup') return <RecoveryGroupSheet {...common} evs={evs} group={null} />;
  if (group === null) return null;
  const GroupSheet = isRecoveryGroup(evs, group) ? RecoveryGroupSheet : StorageGroupSheet;
  if (kind === 'group') return <GroupSheet {...common} evs={evs} group={group} />;
  if (kind === 'addToRecovery') return <AddToRecoveryDialog {...common} evs={evs} />;
  const offerMount = (store: string) => open({ kind: 'mountNow', place: { ...place, store } });
  if (kind === 'newStore' || kind === 'newPublicStore') {
    const storeKind = kind === 'newStore' ? 'mailbox' : 'public';
    return (
      <StoreSheet
        {...common}
        evs={evs}
        group={group}
        storeKind={storeKind}
        store={null}
        onCreated={offerMount}
      />
    );
  }
  if (kind === 'deleteGroup') return <StoreConfirmationBox {...props} question="deleteGroup" />;
  const placed = findStoreByName(evs, place.storageGroup, place.store);
  if (placed === undefined) return null;
  if (kind === 'store')
    return (
      <StoreSheet
        {...common}
        evs={evs}
        group={group}
        store={placed.store}
        storeKind={placed.store.storeKind}
        onCreated={offerMount}
      />
    );
  if (kind === 'merge') return <MergeWizard {...props} />;
  if (kind === 'move') return <MoveMailboxWizard {...common} place={place} />;
  const confirmation = confirmationKinds.find((one) => one === kind);
  return confirmation === undefined ? null : <StoreConfirmationBox {...props} question={confirmation} />;
}
