import { useTranslation } from 'react-i18next';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { formatColumn } from './column-letters.ts';
import type { RosterChoices, RosterQuestion } from './interpret-roster.ts';
import type { RosterSource } from './roster-source.ts';

const EXAMPLE_COUNT = 3;

/** Asks how to read an ambiguous roster. Each answer shows names that result from it. */
export function QuestionField(props: {
  readonly question: RosterQuestion;
  readonly source: RosterSource;
  readonly onAnswer: (choice: RosterChoices) => void;
}) {
  const { t } = useTranslation('roster');
  const { setting, options } = props.question;
  const sheets = props.source.kind === 'workbook' ? props.source.sheets : [];
  const describe = ({ sheet, headerRow, columns = [] }: RosterChoices) => {
    const { name, isHidden } = sheets[sheet ?? -1] ?? {};
    if (name !== undefined) return isHidden ? t('hiddenSheet', { name }) : name;
    if (headerRow !== undefined) return t('question.firstRow', { row: headerRow + 1 });
    return t('question.columnList', {
      count: columns.length,
      columns: columns.map(formatColumn).join(' + '),
    });
  };
  return (
    <div className="app-notice">
      <RadioGroupField
        label={<strong>{t(`question.${setting}`)}</strong>}
        value={options.findIndex(({ isChosen }) => isChosen)}
        options={options.map(({ choice, names }, index) => ({
          id: index,
          label: (
            <>
              {names.slice(0, EXAMPLE_COUNT).join(' · ')}{' '}
              <span className="class-quiet roster-answer">{describe(choice)}</span>
            </>
          ),
        }))}
        onChange={(index) => props.onAnswer(options[index]?.choice ?? {})}
      />
    </div>
  );
}
