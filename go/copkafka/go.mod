module github.com/copartition/copartition/go/copkafka

go 1.27

require (
	github.com/copartition/copartition/go v0.4.1
	github.com/segmentio/kafka-go v0.4.1
)

require (
	github.com/golang/snappy v0.0.1 // indirect
	github.com/klauspost/compress v1.9.8 // indirect
	github.com/pierrec/lz4 v2.0.5+incompatible // indirect
)

replace github.com/copartition/copartition/go => ../
