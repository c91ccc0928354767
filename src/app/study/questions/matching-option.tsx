import { useTranslation } from 'react-i18next';
import type { ExamQuestion, QuestionText } from '#exam';
import { SelectInput } from '../../shell/controls/input.tsx';
import type { AnswerOptionProps } from './choice-option.tsx';

interface PartnerProps {
  /** The partners in display order. */
  readonly partners: ExamQuestion['options'];
  readonly text: QuestionText | undefined;
}

function formatPartner({ partners, text }: PartnerProps, id: string): string {
  const letter = String.fromCharCode(65 + partners.findIndex((partner) => partner.id === id));
  return `${letter}. ${text?.partners?.[id] ?? ''}`;
}

/** Lists a matching question's partners in full, because a drop-down list cuts off long text. */
export function PartnerList(props: PartnerProps) {
  return (
    <ol className="question-partners" type="A">
      {props.partners.map(({ id }) => (
        <li key={id}>{props.text?.partners?.[id]}</li>
      ))}
    </ol>
  );
}

/**
 * An option in a matching question, with a list of possible partners. During review, it shows the correct
 * one.
 */
export function MatchingOption(props: AnswerOptionProps & PartnerProps) {
  const { t } = useTranslation('practice');
  const { item, option, text, answer, onAnswer, isExplained, partners } = props;
  const { id } = option;
  const index = item.options.indexOf(option);
  const chosen = answer[index] ?? '';
  const choose = (partner: string) => {
    const next = item.options.map((_, at) => (at === index ? partner : (answer[at] ?? '')));
    onAnswer?.(next.every((one) => one === '') ? [] : next);
  };
  return (
    <label
      className="question-option"
      data-state={isExplained ? (chosen === id ? 'right' : 'wrong') : undefined}
    >
      <span className="question-pair">
        <span>{text?.options[id]}</span>
        <SelectInput
          value={chosen}
          disabled={onAnswer === undefined}
          options={[
            { id: '', label: t('noPartner') },
            ...partners.map((partner) => ({ id: partner.id, label: formatPartner(props, partner.id) })),
          ]}
          onChange={choose}
        />
        {isExplained && (
          <small>
            <strong>{formatPartner(props, id)}</strong> {text?.why[id]}
          </small>
        )}
      </span>
    </label>
  );
}
