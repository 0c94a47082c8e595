topics:
  - name: declared
    partitions: 1
