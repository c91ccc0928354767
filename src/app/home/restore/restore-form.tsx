import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DiskCopy, DiskCopyList } from '#files';
import { toFailure } from '../../game/disk-copy/copy-requests.ts';
import { describeDiskCopyFailure } from '../../game/saves/disk-copy-warning.tsx';
import { useServices } from '../../platform/services.ts';
import { announce } from '../../shell/announcements.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { RadioGroupField } from '../../shell/controls/choice.tsx';

type State =
  | { readonly kind: 'choosing'; readonly error?: string }
  | { readonly kind: 'restoring' }
  | { readonly kind: 'done'; readonly text: string };

/** Lets the user restore one of the copies on disk. */
export function RestoreForm(props: {
  readonly list: DiskCopyList;
  readonly declineLabel: string;
  readonly onClose: () => void;
  /** If set, the form also offers to delete the selected copy. */
  readonly onDelete?: (copy: { readonly id: string; readonly name: string }) => void;
}) {
  const { t, i18n } = useTranslation('app');
  const services = useServices();
  const { account, copies } = props.list;
  const [chosenId, setChosenId] = useState(copies[0]?.id ?? '');
  const [state, setState] = useState<State>({ kind: 'choosing' });
  const describe = ({ savedAt, computer, keys }: DiskCopy) =>
    t('diskCopy.copy', {
      when: new Date(savedAt).toLocaleString(i18n.language, { dateStyle: 'medium', timeStyle: 'short' }),
      computer,
      count: keys.filter((key) => key.startsWith('run:')).length,
    });
  const copy = copies.find(({ id }) => id === chosenId);
  const restore = async () => {
    if (copy === undefined || state.kind !== 'choosing') return;
    setState({ kind: 'restoring' });
    try {
      const { restoreDiskCopy } = await import('../../game/disk-copy/restore-copy.ts');
      const warnings = await restoreDiskCopy(services, copy);
      if (warnings.length > 0)
        return setState({ kind: 'done', text: [t('diskCopy.partlyRestored'), ...warnings].join(' ') });
      props.onClose();
      announce(t('diskCopy.restored'));
    } catch (error) {
      const cause = describeDiskCopyFailure(toFailure(error));
      setState({ kind: 'choosing', error: `${t('diskCopy.notRestored')} ${cause}` });
    }
  };
  if (state.kind === 'done')
    return (
      <>
        <p className="app-notice" role="alert">
          {state.text}
        </p>
        <div className="app-row">
          <ActionButton kind="primary" autoFocus onPress={props.onClose}>
            {t('title.continue')}
          </ActionButton>
        </div>
      </>
    );
  return (
    <>
      <RadioGroupField
        label={t('diskCopy.choose', { account })}
        value={chosenId}
        options={copies.map((one) => ({ id: one.id, label: describe(one) }))}
        onChange={setChosenId}
      />
      {state.kind === 'choosing' && state.error !== undefined && (
        <p className="app-notice" data-kind="error" role="alert">
          {state.error}
        </p>
      )}
      <div className="app-row">
        <ActionButton kind="primary" autoFocus onPress={() => void restore()}>
          {t('diskCopy.restore')}
        </ActionButton>
        <ActionButton isDisabled={state.kind === 'restoring'} onPress={props.onClose}>
          {props.declineLabel}
        </ActionButton>
        {props.onDelete !== undefined && copy !== undefined && (
          <ActionButton
            kind="danger"
            isDisabled={state.kind === 'restoring'}
            onPress={() => props.onDelete?.({ id: copy.id, name: describe(copy) })}
          >
            {t('diskCopy.delete')}
          </ActionButton>
        )}
        <span role="status">{state.kind === 'restoring' && t('diskCopy.restoring')}</span>
      </div>
    </>
  );
}
