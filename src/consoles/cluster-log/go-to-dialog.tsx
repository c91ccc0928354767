import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { FormDialog, NumberField } from '#ui';
import type { ClusterLogState } from './use-cluster-log.ts';

/** The Go To dialog, which selects a line by its position in the filtered log. */
export function GoToDialog({ log, onClose }: { log: ClusterLogState; onClose: () => void }): ReactNode {
  const { t } = useTranslation('cluster-log');
  const { shown, selected, select } = log;
  const [number, setNumber] = useState(selected === null ? shown.length : shown.indexOf(selected) + 1);
  const targetLine = shown[number - 1];
  const go = () => {
    if (targetLine === undefined) return;
    select(targetLine.id);
    onClose();
  };
  return (
    <FormDialog
      title={t('goTo.title')}
      width={20}
      okLabel={t('goTo.go')}
      canOk={targetLine !== undefined}
      onOk={go}
      onCancel={onClose}
    >
      <NumberField
        label={t('goTo.number')}
        value={number}
        onChange={setNumber}
        min={1}
        max={shown.length}
        description={t('goTo.help', { last: shown.length })}
        shouldFocus
      />
    </FormDialog>
  );
}
