import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import type { World } from '#domain';
import { getPartState, installTimesMs, type Part } from '#domain/selectors';
import { formatDuration, translate } from '#i18n';
import type { Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { RadioGroupField } from '../../shell/controls/choice.tsx';
import { DialogCloseActions, ModalDialog, ModalForm } from '../../shell/controls/dialog.tsx';
import { openOrderDialog } from './cart-store.ts';
import { installPart, replaceCable } from './part-commands.ts';
import { getPartTextValues } from './part-text.ts';
import { listSpareOptions } from './spare-choices.ts';

/** Lets the user choose the part on the cart that goes into an empty slot, or that replaces a cable. */
export function InstallPartDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly part: Part;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, part, onClose } = props;
  const options = listSpareOptions(world, part);
  const [chosenId, setChosenId] = useState('');
  const chosen = options.find(({ id }) => id === chosenId) ?? options[0];
  const isReplacement = part.kind === 'cable' && getPartState(world, part) !== 'Absent';
  const title = t(isReplacement ? 'repair.replaceNamed' : 'repair.installNamed', getPartTextValues(part));
  if (chosen === undefined) {
    const order = () => {
      onClose();
      openOrderDialog(session);
    };
    return (
      <ModalDialog title={title} onClose={onClose}>
        <p className="app-text">{t('repair.noSpare')}</p>
        <DialogCloseActions onClose={onClose}>
          <ActionButton onPress={order}>{t('repair.order.open')}</ActionButton>
        </DialogCloseActions>
      </ModalDialog>
    );
  }
  const result = session.query(
    isReplacement
      ? { type: 'removePart', part: part.name }
      : { type: 'installPart', part: part.name, ...chosen.choice },
  );
  const submit = () => {
    onClose();
    (isReplacement ? replaceCable : installPart)(session, part.name, chosen.choice);
  };
  return (
    <ModalForm
      title={title}
      submitLabel={t(isReplacement ? 'repair.replaceSubmit' : 'repair.installSubmit')}
      isSubmitDisabled={!result.ok}
      onSubmit={submit}
      onClose={onClose}
    >
      <RadioGroupField
        name={part.name}
        label={t('repair.cart.title')}
        options={options}
        value={chosen.id}
        onChange={setChosenId}
      />
      <p className="app-text">
        {t(part.kind === 'battery' ? 'repair.chargeTime' : 'repair.installTime', {
          duration: formatDuration(installTimesMs[part.kind]),
        })}
      </p>
      {!result.ok && <p className="app-notice">{describeReason(result, translate)}</p>}
    </ModalForm>
  );
}
