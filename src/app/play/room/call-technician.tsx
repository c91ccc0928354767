import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { faultTargetName } from '#content';
import { type FaultKind, type PortId, serviceFees, type World } from '#domain';
import { listTechnicianCallOptions } from '#domain/selectors';
import type { Resources } from '#i18n';
import { getLevelActivity, type Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ModalForm } from '../../shell/controls/dialog.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { openOrderDialog } from '../rack-room/cart-store.ts';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';
import { formatPortName } from '../rack-room/port-text.ts';

/** Offers to call the technician or to order a part. Hidden until a cluster exists. */
export function CallTechnicianButton({
  session,
  world,
}: {
  readonly session: Session;
  readonly world: World;
}) {
  const { t } = useTranslation(['app', 'room']);
  const [isOpen, setOpen] = useState(false);
  if (world.cluster === null) return null;
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t('room:call.open')}
      </ActionButton>
      <ActionButton
        size="small"
        aria-label={t('room:repair.order.open')}
        onPress={() => openOrderDialog(session)}
      >
        {t('room:repair.order.short')}
      </ActionButton>
      {isOpen && <CallDialog session={session} onClose={() => setOpen(false)} />}
    </>
  );
}

function CallDialog({ session, onClose }: { readonly session: Session; readonly onClose: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  // Snapshot the options when the dialog opens so that they do not change while the user is choosing.
  const [world] = useState(session.frame().world);
  const [calls] = useState(() => listTechnicianCallOptions(world));
  const kinds = [...new Set(calls.map(({ fault }) => fault))];
  const [kind, setKind] = useState<FaultKind | undefined>(kinds[0]);
  const [targetIndex, setTargetIndex] = useState(0);
  const targets = calls.filter(({ fault }) => fault === kind);
  const submit = () => {
    const chosen = targets[targetIndex];
    onClose();
    if (chosen !== undefined) submitWithFeedback(session, { type: 'callTechnician', ...chosen });
  };
  return (
    <ModalForm
      title={t('room:call.title')}
      submitLabel={t('room:call.go')}
      onSubmit={submit}
      onClose={onClose}
    >
      <p className="app-text">{t('room:call.body')}</p>
      {getLevelActivity(session.level).hasFees && (
        <p className="app-text">{t('room:call.fee', { price: serviceFees.technician })}</p>
      )}
      <SelectField
        label={t('room:call.what')}
        value={kind}
        options={kinds.map((id) => ({ id, label: t(`room:call.kind.${id as RepairableFaultKind}`) }))}
        onChange={(id) => {
          setKind(id);
          setTargetIndex(0);
        }}
      />
      <SelectField
        label={t('room:call.where')}
        value={targetIndex}
        options={targets.map(({ target }, index) => ({
          id: index,
          label:
            faultTargetName(target, (port) => formatPortName(world, port as PortId)) ??
            t('room:call.everywhere'),
        }))}
        onChange={setTargetIndex}
      />
    </ModalForm>
  );
}

/** The faults that can be reported. A test checks that the locale files label exactly these. */
type RepairableFaultKind = keyof Resources['room']['call']['kind'];
