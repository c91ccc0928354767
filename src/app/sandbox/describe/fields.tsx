import { useTranslation } from 'react-i18next';
import { InputField, SelectField } from '../../shell/controls/field.tsx';
import { type FieldPath, withField } from './draft.ts';
import { useDescriptionForm } from './form-context.ts';

/** A browser would otherwise correct names and addresses, and offer those of other forms. */
export const verbatim = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false } as const;

export function TextField({ path, placeholder }: { readonly path: FieldPath; readonly placeholder: string }) {
  const { t } = useTranslation('describe');
  const { draft, change, listErrors } = useDescriptionForm();
  return (
    <InputField
      {...verbatim}
      label={t(`field.${path}`)}
      value={draft.fields[path] ?? ''}
      placeholder={placeholder}
      errors={listErrors(path)}
      onChange={(value) => change(withField(draft, path, value), path)}
    />
  );
}

export function ChoiceField(props: {
  readonly path: FieldPath;
  readonly value: string | number;
  readonly options: readonly { readonly id: string; readonly label: string }[];
}) {
  const { t } = useTranslation('describe');
  const { draft, change } = useDescriptionForm();
  const { path, value, options } = props;
  return (
    <SelectField
      label={t(`field.${path}`)}
      options={options}
      value={draft.fields[path] || String(value)}
      onChange={(id) => change(withField(draft, path, id))}
    />
  );
}
