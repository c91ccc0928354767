import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { faultTargetName } from '#content';
import { type FaultKind, type PortId, serviceFees, type World } from '#domain';
import { getVisitMs, listTechnicianCallOptions } from '#domain/selectors';
import type { Resources } from '#i18n';
import { formatPortName } from '#report';
import { getLevelActivity, type Session } from '#session';
import type { Game } from '../../game/game.ts';
import { hidesSteps } from '../../game/own-run.ts';
import { ModalForm } from '../../shell/controls/dialog.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { MenuButton } from '../../shell/controls/menu.tsx';
import { PagePortal } from '../../shell/controls/page-portal.tsx';
import type { ExtraCall } from '../challenge-views.ts';
import { openOrderDialog } from '../rack-room/cart-store.ts';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';

/** Offers the people who can take over work: the technician, who also delivers parts, and a colleague. */
export function CallMenu(props: {
  readonly game: Game;
  readonly world: World;
  readonly extra: ExtraCall | undefined;
}) {
  const { t } = useTranslation('room');
  const { game, world, extra } = props;
  const { session } = game;
  const [open, setOpen] = useState<'technician' | 'extra' | null>(null);
  const close = () => setOpen(null);
  const hasTechnician = game.can.technician && game.roles.technician && world.cluster !== null;
  const offer = game.director.objectives().find(({ colleague }) => colleague?.state === 'offered');
  const actions = [
    hasTechnician && { label: t('call.technician'), onAction: () => setOpen('technician') },
    hasTechnician && { label: t('repair.order.open'), onAction: () => openOrderDialog(session) },
    offer !== undefined &&
      !hidesSteps(game) && {
        label: t('colleague.ask'),
        onAction: () => void submitWithFeedback(session, { type: 'askColleague', objective: offer.id }),
      },
    extra !== undefined && { label: extra.label, onAction: () => setOpen('extra') },
  ].filter((action) => action !== false);
  if (actions.length === 0) return null;
  return (
    <>
      <MenuButton className="call-menu" size="small" kind={offer && 'primary'} actions={actions}>
        {t('call.open')} <span aria-hidden="true">▾</span>
      </MenuButton>
      <PagePortal>
        {open === 'technician' && <CallDialog session={session} onClose={close} />}
        {open === 'extra' && extra !== undefined && <extra.Dialog game={game} onClose={close} />}
      </PagePortal>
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
      {kind !== undefined && (
        <p className="app-text">
          {t('room:call.duration', { count: Math.ceil(getVisitMs(world, kind) / 60_000) })}
        </p>
      )}
    </ModalForm>
  );
}

/** The faults that can be reported. A test checks that the locale files label exactly these. */
type RepairableFaultKind = keyof Resources['room']['call']['kind'];
