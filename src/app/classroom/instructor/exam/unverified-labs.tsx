import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CandidateRow, UnverifiedLabDecision } from '#exam';
import { selectTranslation } from '#i18n';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';

/** Asks the instructor how to grade each lab that the server could not verify. */
export function UnverifiedLabPrompts(props: {
  readonly candidates: readonly CandidateRow[];
  readonly onDecide: (
    seat: string,
    body: { readonly task: string; readonly decision: UnverifiedLabDecision },
  ) => void;
}) {
  const { i18n } = useTranslation();
  return props.candidates.flatMap(({ id, name, unverified }) =>
    unverified.map(({ task, titles }) => (
      <LabNotice
        key={`${id} ${task}`}
        name={name}
        lab={selectTranslation(titles, i18n.language) ?? task}
        onDecide={(decision) => props.onDecide(id, { task, decision })}
      />
    )),
  );
}

function LabNotice(props: {
  readonly name: string;
  readonly lab: string;
  readonly onDecide: (decision: UnverifiedLabDecision) => void;
}) {
  const { t } = useTranslation('class');
  const { name, lab } = props;
  const [choice, setChoice] = useState<UnverifiedLabDecision | null>(null);
  return (
    <div className="app-notice class-tools" data-kind="error">
      <span role="alert">{t('unverified.notice', { name, lab })}</span>
      {(['exclude', 'noCredit'] as const).map((decision) => (
        <ActionButton key={decision} size="small" onPress={() => setChoice(decision)}>
          {t(`unverified.${decision}`)}
          <span className="u-hidden"> {name}</span>
        </ActionButton>
      ))}
      {choice !== null && (
        <ConfirmDialog
          title={t(`unverified.${choice}`)}
          body={t(`unverified.${choice}Body`, { name, lab })}
          confirm={t(`unverified.${choice}`)}
          onCancel={() => setChoice(null)}
          onConfirm={() => {
            setChoice(null);
            props.onDecide(choice);
          }}
        />
      )}
    </div>
  );
}
