# The rebuild starts automatically (HW-8).
steps:
  - { name: remove, do: { type: removePart, part: ARRAY1/bay5 } }
  - { name: install, untilObjective: remove, do: { type: installPart, part: ARRAY1/bay5, sizeGb: 72 } }
