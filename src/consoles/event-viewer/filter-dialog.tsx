import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { WindowsEvent } from '#domain/selectors';
import { currentLanguage } from '#i18n';
import { DAY_MS } from '#kernel/time';
import { Button, CheckBox, Dialog, GroupBox, Select, TextField } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import { createDraft, useDraft } from '../shared/draft.ts';
import {
  type EventFilter,
  emptyEventFilter,
  eventLevels,
  type FilterFormError,
  filterToForm,
  formToFilter,
  listEventDays,
  listEventSources,
  type TimeRangeBound,
  validateFilterForm,
} from './event-filter.ts';

export interface FilterDialogProps {
  readonly filter: EventFilter;
  /** The unfiltered log, which supplies the available sources, days and default time range. */
  readonly events: readonly WindowsEvent[];
  readonly startsAtMs: number;
  readonly onFilter: (filter: EventFilter) => void;
  readonly onClose: () => void;
}

const ALL = 'all';

/** The dialog for filtering events by type, source, event ID and time. */
export function FilterDialog(props: FilterDialogProps): ReactNode {
  const { events, startsAtMs, onFilter, onClose } = props;
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const { fields: form, change, bind } = useDraft(() => filterToForm(props.filter, events, startsAtMs));

  const problems = validateFilterForm(form, startsAtMs);
  const problemText = (...candidates: readonly FilterFormError[]) => {
    const found = candidates.find((problem) => problems.includes(problem));
    return found === undefined ? undefined : t(`viewer.filter.problem.${found}`);
  };
  const ok = () => {
    if (problems.length > 0) return;
    onFilter(formToFilter(form, startsAtMs));
    onClose();
  };
  return (
    <Dialog
      title={t('viewer.filter.title')}
      width={26}
      onClose={onClose}
      onSubmit={ok}
      buttons={
        <>
          <Button onPress={() => change(filterToForm(emptyEventFilter, events, startsAtMs))}>
            {t('viewer.filter.restore')}
          </Button>
          <Button type="submit" isDefault isDisabled={problems.length > 0}>
            {t('ui:button.ok')}
          </Button>
          <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
        </>
      }
    >
      <div className="k-stack">
        <GroupBox label={t('viewer.filter.types')}>
          {eventLevels.map((level) => (
            <CheckBox
              key={level}
              isChecked={form.levels.includes(level)}
              onChange={(isOn) =>
                change({
                  levels: eventLevels.filter((one) => (one === level ? isOn : form.levels.includes(one))),
                })
              }
            >
              {t(`viewer.level.${level}`)}
            </CheckBox>
          ))}
          <p className="k-validation" role="status">
            {problemText('levels')}
          </p>
        </GroupBox>
        <Select
          label={t('viewer.filter.source')}
          labelPlacement="side"
          options={[
            { id: ALL, label: t('viewer.filter.allSources') },
            ...listEventSources(events).map((source) => ({ id: source, label: source })),
          ]}
          value={form.source === '' ? ALL : form.source}
          onChange={(source) => change({ source: source === ALL ? '' : source })}
        />
        <TextField
          label={t('viewer.filter.eventId')}
          labelPlacement="side"
          {...bind('eventId')}
          error={problemText('eventId')}
        />
        <TimeBoundFields
          which="from"
          {...bind('from')}
          error={problemText('from')}
          events={events}
          startsAtMs={startsAtMs}
        />
        <TimeBoundFields
          which="to"
          {...bind('to')}
          error={problemText('to', 'order')}
          events={events}
          startsAtMs={startsAtMs}
        />
      </div>
    </Dialog>
  );
}

function TimeBoundFields(props: {
  which: 'from' | 'to';
  value: TimeRangeBound;
  onChange: (value: TimeRangeBound) => void;
  error: string | undefined;
  events: readonly WindowsEvent[];
  startsAtMs: number;
}): ReactNode {
  const { which, value: end, events, startsAtMs } = props;
  const { t } = useTranslation('consoles-windows');
  const { change, bind } = createDraft(end, (part) => props.onChange({ ...end, ...part }));
  const { tag } = currentLanguage();
  return (
    <GroupBox label={t(`viewer.filter.${which}`)}>
      <div className="k-span">
        <Select
          label={t(`viewer.filter.${which}`)}
          labelPlacement="hidden"
          options={[
            { id: 'open', label: t(`viewer.filter.${which}Open`) },
            { id: 'set', label: t('viewer.filter.eventsOn') },
          ]}
          value={end.isSet ? 'set' : 'open'}
          onChange={(id) => change({ isSet: id === 'set' })}
        />
        <Select
          label={t('viewer.filter.day')}
          labelPlacement="hidden"
          options={listEventDays(events, startsAtMs).map((day) => ({
            id: String(day),
            label: formatDate(day * DAY_MS, 0, tag),
          }))}
          value={String(end.day)}
          onChange={(id) => change({ day: Number(id) })}
          isDisabled={!end.isSet}
        />
        <TextField
          label={t('viewer.filter.time')}
          labelPlacement="hidden"
          {...bind('time')}
          isDisabled={!end.isSet}
          maxLength={8}
        />
      </div>
      <p className="k-validation" role="status">
        {props.error}
      </p>
    </GroupBox>
  );
}
