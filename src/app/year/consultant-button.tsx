import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listYearIncidents, serviceFees, type World } from '#domain';
import { computerState, getRaidState, listRaidDisks, rows } from '#domain/selectors';
import { t as translateKey } from '#i18n';
import type { Session } from '#session';
import { CodeText } from '../shell/code-text.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { ConfirmDialog, DialogBody, DialogCloseActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { describeFix, formatIncident } from './year-text.ts';

/** Lists the damage that faults have done, which remains after they are repaired. */
function listDamage(world: World): readonly string[] {
  const stopped = rows(world, 'node').filter(({ id }) => computerState(world, id) === 'off');
  const servers = stopped.map(({ name }) => name).join(', ');
  return [
    ...(servers === '' ? [] : [translateKey('year:consultant.serversOff', { servers })]),
    ...listRaidDisks(world)
      .filter((disk) => getRaidState(world, disk) === 'Failed')
      .map(({ number }) => translateKey('year:consultant.raidFailed', { lun: number })),
    ...rows(world, 'evs')
      .filter(({ storageGroups }) => storageGroups.some(({ halted }) => halted === true))
      .map(({ name }) => translateKey('year:consultant.logDriveFull', { server: name })),
  ];
}

/** Lists the damage, and then the faults with their fixes, newest first. */
function listFindings(world: World): readonly string[] {
  const findings = [
    ...listDamage(world),
    ...listYearIncidents(world)
      .filter(({ isOpen, isExplained }) => isOpen && isExplained)
      .map((incident) => `${formatIncident(incident)}. ${describeFix(incident)}`)
      .toReversed(),
  ];
  return findings.length === 0 ? [translateKey('year:consultant.foundNothing')] : findings;
}

/** Offers a consultant, and shows their findings as soon as the fee is paid. */
export function ConsultantButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('year');
  const [step, setStep] = useState<'closed' | 'offer' | 'findings'>('closed');
  const fee = formatDollars(serviceFees.consultant);
  const close = () => setStep('closed');
  const call = () => setStep(session.submit({ type: 'callConsultant' }).ok ? 'findings' : 'closed');
  return (
    <div className="app-row">
      <ActionButton size="small" onPress={() => setStep('offer')}>
        {t('consultant.call')}
      </ActionButton>
      {step === 'offer' && (
        <ConfirmDialog
          title={t('consultant.call')}
          body={t('consultant.offer', { fee })}
          confirm={t('consultant.confirm', { fee })}
          onConfirm={call}
          onCancel={close}
        />
      )}
      {step === 'findings' && (
        <ModalDialog title={t('consultant.findings')} onClose={close}>
          <DialogBody isTextOnly>
            <ul className="year-rules">
              {listFindings(session.frame().world).map((text) => (
                <li key={text}>
                  <CodeText text={text} />
                </li>
              ))}
            </ul>
          </DialogBody>
          <DialogCloseActions onClose={close} />
        </ModalDialog>
      )}
    </div>
  );
}
