import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, Dialog, RadioGroup, TextField } from '#ui';
import type { SearchQuery } from './find-next-match.ts';

export interface FindDialogProps {
  readonly title: string;
  /** A hint that describes which text is searched. */
  readonly help: string;
  /** The message to show if there is no match. */
  readonly notFoundText: string;
  readonly search: SearchQuery;
  readonly onSearch: (search: SearchQuery) => void;
  /** Selects the next match and returns its label, or null if there is none. */
  readonly onFind: (search: SearchQuery) => string | null;
  readonly onClose: () => void;
}

/**
 * Searches a list up or down from the selected row. The dialog stays open so that the user can find more
 * matches.
 */
export function FindDialog(props: FindDialogProps): ReactNode {
  const { search, onSearch, onFind, onClose } = props;
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const [answer, setAnswer] = useState('');
  const canFind = search.wanted.trim() !== '';
  const find = () => {
    if (!canFind) return;
    const found = onFind(search);
    setAnswer(found === null ? props.notFoundText : t('find.found', { name: found }));
  };
  return (
    <Dialog
      title={props.title}
      width={24}
      onClose={onClose}
      onSubmit={find}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={!canFind} keepsFocus>
            {t('find.next')}
          </Button>
          <Button onPress={onClose}>{t('ui:button.close')}</Button>
        </>
      }
    >
      <div className="k-stack">
        <TextField
          label={t('find.what')}
          value={search.wanted}
          onChange={(wanted) => onSearch({ ...search, wanted })}
          description={props.help}
          shouldFocus
        />
        <RadioGroup
          label={t('find.direction')}
          options={[
            { id: 'previous', label: t('find.up') },
            { id: 'next', label: t('find.down') },
          ]}
          value={search.direction}
          onChange={(direction) => onSearch({ ...search, direction })}
        />
        <p className="k-answer k-found" role="status">
          {answer}
        </p>
      </div>
    </Dialog>
  );
}
