import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ltiRoutes, type ResponseOf } from '#api';
import { type GradingRule, gradingRules } from '#classroom';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import { useApiQuery } from '../../platform/api/use-api-query.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField, FieldGroup } from '../../shell/controls/choice.tsx';
import { InputField, SelectField } from '../../shell/controls/field.tsx';
import { ChoiceInput } from '../../shell/controls/input.tsx';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { type CatalogEntry, type LtiCatalog, listCatalogEntries, searchCatalog } from './lti-catalog.ts';
import './lti-picker.css';

const keyOf = ({ kind, id }: CatalogEntry): string => `${kind}:${id}`;

/** Sends the browser back to the LMS with the signed selection. */
function returnToPlatform({ returnUrl, jwt }: ResponseOf<typeof ltiRoutes.select>): void {
  const form = Object.assign(document.createElement('form'), { method: 'post', action: returnUrl });
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'JWT', value: jwt }));
  document.body.append(form);
  form.submit();
}

interface PickerProps {
  readonly ticket: string;
  /** Whether the LMS has rejected the class server's request for an access token. */
  readonly isUnauthorized: boolean;
}

/** The page on which an instructor selects labs and exams for an LMS course (LTI Deep Linking). */
export function LtiPicker({ ticket, isUnauthorized }: PickerProps) {
  const { t } = useTranslation('lti');
  useHiddenNavigation();
  const load = () => apiRequest(ltiRoutes.getCatalog(), { token: ticket });
  const { data, problem } = useApiQuery(['lti/catalog', ticket], load);
  if (data !== undefined)
    return <PickerForm ticket={ticket} isUnauthorized={isUnauthorized} catalog={data} />;
  if (problem === null) return <LoadingScreen />;
  return (
    <NoticePage
      tone="warning"
      title={t('picker.unavailable')}
      problem={{ error: `LTI picker unavailable: ${problem.code}` }}
    >
      <PickerError problem={problem} />
    </NoticePage>
  );
}

function PickerError({ problem }: { readonly problem: ApiError | null }) {
  const { t } = useTranslation('lti');
  if (problem?.code !== 'launchExpired') return <ApiErrorNotice problem={problem} />;
  return (
    <p className="app-notice" data-kind="error" role="alert">
      {t('picker.expired')}
    </p>
  );
}

function PickerForm({ ticket, isUnauthorized, catalog }: PickerProps & { readonly catalog: LtiCatalog }) {
  const { t, i18n } = useTranslation(['lti', 'app']);
  const [query, setQuery] = useState('');
  const [keys, setKeys] = useState<readonly string[]>([]);
  const entries = listCatalogEntries(catalog, t, i18n.language);
  const matches = searchCatalog(entries, query);
  const toggle = (key: string) => {
    if (!catalog.acceptsMultiple) setKeys([key]);
    else setKeys(keys.includes(key) ? keys.filter((one) => one !== key) : [...keys, key]);
  };
  return (
    <main className="lti-picker" id="main" tabIndex={-1}>
      <div className="lti-picker-head">
        <h1>{t(catalog.acceptsMultiple ? 'picker.title' : 'picker.titleSingle')}</h1>
        <search className="app-row">
          <InputField
            label={t('picker.search')}
            isInline
            type="search"
            autoComplete="off"
            value={query}
            onChange={setQuery}
          />
          <p className="class-quiet" role="status">
            {t('picker.matches', { shown: matches.length, all: entries.length })}
          </p>
        </search>
      </div>
      <div className="lti-picker-list">
        {isUnauthorized && <p className="app-notice">{t('picker.unauthorized')}</p>}
        {matches.length === 0 && <p>{t('picker.noMatches')}</p>}
        {[...new Set(matches.map(({ topic }) => topic))].map((topic) => (
          <FieldGroup key={topic} label={topic}>
            {matches
              .filter((entry) => entry.topic === topic)
              .map((entry) => (
                <EntryOption
                  key={keyOf(entry)}
                  entry={entry}
                  type={catalog.acceptsMultiple ? 'checkbox' : 'radio'}
                  isSelected={keys.includes(keyOf(entry))}
                  onToggle={() => toggle(keyOf(entry))}
                />
              ))}
          </FieldGroup>
        ))}
      </div>
      <SelectionBar ticket={ticket} selected={entries.filter((entry) => keys.includes(keyOf(entry)))} />
    </main>
  );
}

function EntryOption(props: {
  readonly entry: CatalogEntry;
  readonly type: 'checkbox' | 'radio';
  readonly isSelected: boolean;
  readonly onToggle: () => void;
}) {
  const { title, details, summary } = props.entry;
  const id = useId();
  return (
    <Card as="label" className="lti-picker-entry">
      <ChoiceInput
        size="small"
        type={props.type}
        name="entry"
        checked={props.isSelected}
        onChange={props.onToggle}
        aria-labelledby={`${id}-title`}
        aria-describedby={`${id}-details ${id}-summary`}
      />
      <strong id={`${id}-title`}>{title}</strong>
      <span id={`${id}-details`}>{details}</span>
      <span id={`${id}-summary`}>{summary}</span>
    </Card>
  );
}

/** The settings for the selected activities, and the buttons that return to the LMS. */
function SelectionBar(props: { readonly ticket: string; readonly selected: readonly CatalogEntry[] }) {
  const { ticket, selected } = props;
  const { t, i18n } = useTranslation('lti');
  const [rule, setRule] = useState<GradingRule>('best');
  const [holdReview, setHoldReview] = useState(true);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isSending, setSending] = useState(false);
  const send = async (entries: readonly CatalogEntry[]) => {
    if (isSending) return;
    setSending(true);
    const items = entries.map(({ kind, id }) => ({ kind, id }));
    const [language = ''] = i18n.language.split('-');
    const signed = await apiRequest(ltiRoutes.select({ body: { items, rule, holdReview, language } }), {
      token: ticket,
    });
    if (signed.ok) return returnToPlatform(signed.value);
    setProblem(signed.error);
    setSending(false);
  };
  return (
    <div className="lti-picker-bar app-row">
      <PickerError problem={problem} />
      {selected.some(({ kind }) => kind === 'level') && (
        <SelectField
          label={t('picker.rule')}
          isInline
          value={rule}
          options={gradingRules.map((id) => ({ id, label: t(`picker.rules.${id}`) }))}
          onChange={setRule}
        />
      )}
      {selected.some(({ kind }) => kind === 'exam') && (
        <CheckboxField size="small" checked={holdReview} onChange={setHoldReview}>
          {t('picker.holdReview')}
        </CheckboxField>
      )}
      <div className="app-row lti-picker-actions">
        <p role="status">
          {isSending ? t('picker.sending') : t('picker.selected', { number: selected.length })}
        </p>
        <ActionButton kind="primary" isDisabled={selected.length === 0} onPress={() => void send(selected)}>
          {t('picker.add')}
        </ActionButton>
        <ActionButton onPress={() => void send([])}>{t('picker.cancel')}</ActionButton>
      </div>
    </div>
  );
}
