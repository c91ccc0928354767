import { useTranslation } from 'react-i18next';
import { shuffled } from '#kernel';
import type { AnswerOptionProps } from './choice-option.tsx';

/**
 * An option in a matching question, with a list of possible partners. During review, it shows the correct
 * one.
 */
export function MatchingOption(props: AnswerOptionProps & { readonly seed: number }) {
  const { t } = useTranslation('practice');
  const { item, option, text, answer, onAnswer, isExplained, seed } = props;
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
        {text?.options[id]}
        <select
          className="app-select"
          value={chosen}
          disabled={onAnswer === undefined}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="">{t('noPartner')}</option>
          {shuffled(item.options, seed, `${item.id} partners`).map((partner) => (
            <option key={partner.id} value={partner.id}>
              {text?.partners?.[partner.id]}
            </option>
          ))}
        </select>
        {isExplained && (
          <small>
            <strong>{text?.partners?.[id]}</strong> {text?.why[id]}
          </small>
        )}
      </span>
    </label>
  );
}
