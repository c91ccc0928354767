import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { faultTargetName } from '#content';
import type { FaultKind, PortId, World } from '#domain';
import { listTechnicianCallOptions } from '#domain/selectors';
import type { Resources } from '#i18n';
import type { Session } from '#session';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';
import { formatPortName } from '../rack-room/port-text.ts';
import { DialogFormActions } from './dialog-form-actions.tsx';

/** Opens the Call a technician dialog. Hidden until a cluster exists. */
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
      {isOpen && <CallDialog session={session} onClose={() => setOpen(false)} />}
    </>
  );
}

function CallDialog({ session, onClose }: { readonly session: Session; readonly onClose: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  const id = useId();
  // Snapshot the options when the dialog opens so that they do not change while the user is choosing.
  const [world] = useState(session.frame().world);
  const [calls] = useState(() => listTechnicianCallOptions(world));
  const kinds = [...new Set(calls.map(({ fault }) => fault))];
  const [kind, setKind] = useState<FaultKind | undefined>(kinds[0]);
  const [targetIndex, setTargetIndex] = useState(0);
  const targets = calls.filter(({ fault }) => fault === kind);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const chosen = targets[targetIndex];
    onClose();
    if (chosen !== undefined) submitWithFeedback(session, { type: 'callTechnician', ...chosen });
  };
  return (
    <ModalDialog title={t('room:call.title')} onClose={onClose}>
      <form className="side-call-form" onSubmit={submit}>
        <p className="app-text">{t('room:call.body')}</p>
        <label htmlFor={`${id}-what`}>{t('room:call.what')}</label>
        <select
          id={`${id}-what`}
          className="app-select"
          value={kind}
          onChange={(event) => {
            setKind(event.target.value as FaultKind);
            setTargetIndex(0);
          }}
        >
          {kinds.map((one) => (
            <option key={one} value={one}>
              {t(`room:call.kind.${one as RepairableFaultKind}`)}
            </option>
          ))}
        </select>
        <label htmlFor={`${id}-where`}>{t('room:call.where')}</label>
        <select
          id={`${id}-where`}
          className="app-select"
          value={targetIndex}
          onChange={(event) => setTargetIndex(Number(event.target.value))}
        >
          {targets.map(({ target }, index) => {
            const text =
              faultTargetName(target, (port) => formatPortName(world, port as PortId)) ??
              t('room:call.everywhere');
            return (
              <option key={text} value={index}>
                {text}
              </option>
            );
          })}
        </select>
        <DialogFormActions submitLabel={t('room:call.go')} onCancel={onClose} />
      </form>
    </ModalDialog>
  );
}

/** The faults that can be reported. A test checks that the locale files label exactly these. */
type RepairableFaultKind = keyof Resources['room']['call']['kind'];
