# yaml-language-server: $schema=../../scenario.schema.json
name: answers-while-rebuilt
about: A view is rebuilt from the beginning of the log, and meanwhile returns values that are long out of date.
protocol: derived_data
mutant: answers-while-rebuilt
nodes: 3
with: { batch: 5 }
duration: 6s
settle: 12s
workload: { kind: kv, clients: 4, rate: 100/s }
chaos: [{ at: 4s, rebuild: views }]
expect: { violates: reads_follow_view }
