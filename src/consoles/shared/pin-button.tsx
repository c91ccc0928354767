import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Evidence } from '#domain';
import { isPinned } from '#domain/selectors';
import type { Session } from '#session';
import { Button } from '#ui';
import { translateReason } from './reason-text.ts';

interface PinButtonProps {
  readonly session: Session;
  readonly evidence: Evidence;
  readonly onPin?: () => void;
}

/** Pins an entry as evidence for the incident report, or removes it again. Shown only in a running case. */
export function PinButton({ session, evidence, onPin }: PinButtonProps): ReactNode {
  const { t } = useTranslation('incident');
  const { world } = session.frame();
  if (world.goal.incident === undefined || world.goal.outcome !== 'running') return null;
  const isOn = isPinned(world, evidence);
  const command = { type: isOn ? 'unpinEvidence' : 'pinEvidence', ...evidence } as const;
  const result = session.query(command);
  return (
    <Button
      className="k-pin"
      isDisabled={!result.ok}
      reason={result.ok ? undefined : translateReason(result)}
      onPress={() => {
        if (!isOn) onPin?.();
        session.submit(command);
      }}
    >
      {t(isOn ? 'evidence.unpin' : evidence.source === 'command' ? 'evidence.pinOutput' : 'evidence.pin')}
    </Button>
  );
}
