import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { warningTexts } from '../shared/reason-text.ts';
import type { ManagerDialogProps } from './manager-dialog-props.ts';
import { buildDeleteStorageGroupCommand, getStoreCommandFields } from './manager-menu.ts';

/** The menu actions that need confirmation. */
export type StoreConfirmationKind = 'mountNow' | 'mountEmpty' | 'dismount' | 'delete' | 'deleteGroup';

/** Confirms mounting, dismounting or deleting a store, or deleting a storage group. Warnings appear first. */
export function StoreConfirmationBox({
  question,
  dialog: { place },
  node,
  commands,
  onClose,
}: ManagerDialogProps & { readonly question: StoreConfirmationKind }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const isMount = question === 'mountNow';
  const { store, storageGroup } = place;
  const command = commandOf(question, { place, node });
  const prompts: Readonly<Record<StoreConfirmationKind, string>> = {
    mountNow: t('question.mount', { store }),
    mountEmpty: t('question.mountEmpty'),
    dismount: t('question.dismount', { store }),
    delete: t('question.delete', { name: store }),
    deleteGroup: t('question.delete', { name: storageGroup }),
  };
  const warnings = warningTexts(commands.query(command));
  return (
    <ConfirmationBox
      kind={isMount && warnings.length === 0 ? 'question' : 'warning'}
      title={t('title')}
      isConfirmDefault={isMount}
      onConfirm={() => commands.submit(command)}
      onClose={onClose}
    >
      {[...warnings, prompts[question]].join(' ')}
    </ConfirmationBox>
  );
}

function commandOf(
  question: StoreConfirmationKind,
  { place, node }: Pick<ManagerDialogProps['dialog'], 'place'> & { readonly node: string },
): Command {
  const fields = getStoreCommandFields(place, node);
  if (question === 'deleteGroup') return buildDeleteStorageGroupCommand(place, node);
  if (question === 'delete') return { type: 'deleteStore', ...fields };
  return { type: question === 'dismount' ? 'dismountStore' : 'mountStore', ...fields };
}
